<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import CertificateFiles from './CertificateFiles.vue'

/** Adds a signing key, or changes a key's certificate, connection or name. */
type Key = Schemas['SigningKeyView']
type Way = keyof typeof ways | 'certificate' | 'rename'
const emit = defineEmits<{ done: [] }>()
const ways = {
  request: ['生成密钥并申请证书', '保存后下载证书申请，交给电子认证机构（CA），再导入发回的证书。'],
  import: ['导入密钥文件', '如电子认证机构已提供 PFX 或 P12 文件和密码，请选择该项。'],
  device: ['签名设备', '密钥位于连接服务器的 USB Key 或密码机中。保存时将试签一次。'],
  service: ['签章服务', '仅向服务发送校验值，不发送文书。该接口仅与模拟服务联调过，请先与服务方核对接口。'],
  trial: ['试用（自签名）', '可立即使用，但未经电子认证机构认证，阅读器会提示不受信任。请勿用于正式文书。'],
} as const
const hints: Partial<Record<Way, readonly string[]>> = ways
const titles: Partial<Record<Way, string>> = { certificate: '导入证书', rename: '改名' }
const blank = (way: Way, key?: Key) => ({
  way, name: key?.name ?? '', algorithm: key?.algorithm ?? 'sm2', files: [] as { name: string, content: string }[], password: '', secret: '',
  device: key?.location ?? '', address: key?.location ?? '', tokenLabel: key?.tokenLabel ?? '', keyName: key?.keyName ?? '',
})
const devices = useLoad(() => get('/api/signing-keys/devices'))
const open = ref(false)
const editedKey = shallowRef<Key>()
const form = ref(blank('request'))
const title = computed(() => editedKey.value ? `${titles[form.value.way] ?? '重新连接'}：${editedKey.value.name}` : '添加签名密钥')
const isWay = (...candidates: Way[]) => candidates.includes(form.value.way)

function show(way: Way, key?: Key) {
  editedKey.value = key
  form.value = blank(way, key)
  open.value = true
}
defineExpose({ show })

function save() {
  const { way, name, algorithm, password, files: chosenFiles, ...connection } = form.value
  const files = chosenFiles.map(file => file.content)
  const key = editedKey.value
  if (way === 'device' || way === 'service') {
    const body = { ...connection, name, kind: way, files, version: key?.version ?? 0 }
    return key ? call('POST', `/api/signing-keys/${key.id}/connect`, body) : call('POST', '/api/signing-keys/connect', body)
  }
  if (key && way === 'rename') return call('PUT', `/api/signing-keys/${key.id}`, { version: key.version, name, retired: key.retired })
  if (key) return call('POST', `/api/signing-keys/${key.id}/certificate`, { version: key.version, files, password })
  if (way === 'import') return call('POST', '/api/signing-keys/import', { name, files, password })
  return call('POST', '/api/signing-keys/make', { name, algorithm, trial: way === 'trial' })
}
</script>

<template>
  <ActionDialog v-model="form" v-model:open="open" :title="title" verb="保存" :save="save" @done="emit('done')">
    <FormField v-if="!editedKey" v-slot="{ id }" field="way" label="密钥来源">
      <el-radio-group :id="id" v-model="form.way" aria-label="密钥来源">
        <el-radio v-for="(said, way) in ways" :key="way" :value="way">{{ said[0] }}</el-radio>
      </el-radio-group>
      <p class="hint">{{ hints[form.way]?.[1] }}</p>
    </FormField>
    <FormField v-if="!isWay('certificate')" v-slot="{ id }" field="name" label="名称" required hint="一般填写机关全称；证书申请中也使用该名称。">
      <el-input :id="id" v-model="form.name" maxlength="50" />
    </FormField>
    <FormField v-if="isWay('request', 'trial')" v-slot="{ id }" field="algorithm" label="算法"
      hint="正式的印章需两把密钥：国密 SM2 签 OFD，RSA 签 PDF。请各添加一把。">
      <el-radio-group :id="id" v-model="form.algorithm" aria-label="算法">
        <el-radio value="rsa">RSA</el-radio>
        <el-radio value="sm2">国密 SM2</el-radio>
        <el-radio value="ecdsaP256">ECDSA P-256</el-radio>
      </el-radio-group>
    </FormField>
    <template v-if="isWay('device')">
      <FormField v-slot="{ id }" field="device" label="设备" required hint="如无可选项，请运维人员按手册“签名密钥与文件核验”在服务器上配置驱动。">
        <el-select :id="id" v-model="form.device"><el-option v-for="name in devices.data.value" :key="name" :value="name" :label="name" /></el-select>
      </FormField>
      <FormField v-slot="{ id }" field="tokenLabel" label="令牌名称" hint="仅连接一个设备时可不填。"><el-input :id="id" v-model="form.tokenLabel" /></FormField>
    </template>
    <FormField v-if="isWay('service')" v-slot="{ id }" field="address" label="服务地址" required><el-input :id="id" v-model="form.address" /></FormField>
    <template v-if="isWay('device', 'service')">
      <FormField v-slot="{ id }" field="keyName" label="密钥名称" :hint="isWay('device') ? '设备中仅有一把签名密钥时可不填。' : '由服务方提供。'">
        <el-input :id="id" v-model="form.keyName" />
      </FormField>
      <FormField v-slot="{ id }" field="secret" :label="isWay('device') ? 'PIN（设备密码）' : '访问令牌'" required hint="加密保存，不再显示。">
        <el-input :id="id" v-model="form.secret" type="password" show-password autocomplete="new-password" />
      </FormField>
    </template>
    <FormField v-if="!isWay('request', 'trial', 'rename')" v-slot="{ id }" field="files" :label="isWay('import') ? '密钥和证书文件' : '证书文件'"
      :hint="isWay('device') ? '如证书已在设备中，无需选择。' : '如有多个文件，请逐个选择，包括电子认证机构自身的证书。'">
      <CertificateFiles :id="id" v-model="form.files" />
    </FormField>
    <FormField v-if="isWay('import', 'certificate')" v-slot="{ id }" field="password" label="文件密码" hint="无密码时不填。">
      <el-input :id="id" v-model="form.password" type="password" show-password autocomplete="new-password" />
    </FormField>
  </ActionDialog>
</template>
