<script setup lang="ts">
import { ref } from 'vue'
import { call, download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import SigningKeyDialog from './SigningKeyDialog.vue'

/** The keys with which seals sign, and their certificates. */
type Key = Schemas['SigningKeyView']
const load = useLoad(() => get('/api/signing-keys'))
const dialog = ref<InstanceType<typeof SigningKeyDialog>>()
const testingKeyId = ref('')

const reload = () => load.reload()
async function testKey(key: Key) {
  testingKeyId.value = key.id
  await perform(() => call('POST', `/api/signing-keys/${key.id}/test`), '试签成功，签名与证书相符')
  testingKeyId.value = ''
  await reload()
}
async function setRetired({ id, version, name }: Key, retired: boolean) {
  if (retired && !await confirmAction(`停用“${name}”后，使用该密钥的印章无法再盖章。已盖章的文书不受影响。`, '停用')) return
  await perform(() => call('PUT', `/api/signing-keys/${id}`, { version, name, retired }), retired ? '已停用' : '已恢复使用')
  await reload()
}
const downloadRequest = (key: Key) => perform(() => download(`/api/signing-keys/${key.id}/request`))
</script>

<template>
  <section class="keys" aria-label="签名密钥">
    <div class="in-row-wide to-ends">
      <p class="hint">每枚电子印章用两把密钥签名，证书证明密钥属于本机关。<RouterLink to="/manual/signing-keys">如何取得证书</RouterLink></p>
      <el-button type="primary" @click="dialog?.show('request')">添加密钥</el-button>
    </div>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.length" class="key hint">暂无签名密钥。如需试用，请点击“添加密钥”，选择“试用（自签名）”。</p>
        <article v-for="key in data" :key="key.id" class="key in-row-wide to-ends">
          <div class="facts">
            <p>
              <strong>{{ key.name }}</strong>
              <span class="hint">{{ words.SigningKeyKind[key.kind].word }} · {{ words.KeyAlgorithm[key.algorithm].word }}</span>
            </p>
            <p v-if="key.certificate">
              <template v-if="key.certificate.trial">试用（自签名）证书，请勿用于正式文书。</template>
              <template v-else>证书由 {{ key.certificate.issuer }} 签发给 {{ key.certificate.subject }}。</template>
              有效期 {{ dayText(key.certificate.notBefore) }} 至 {{ dayText(key.certificate.notAfter) }}
            </p>
            <p v-if="key.retired" class="hint">已停用</p>
            <p v-else-if="key.fault" class="fault">{{ key.fault }}</p>
          </div>
          <el-button v-if="key.retired" link type="primary" @click="setRetired(key, false)">恢复使用</el-button>
          <div v-else>
            <el-button v-if="key.kind === 'stored'" link type="primary" @click="downloadRequest(key)">下载证书申请</el-button>
            <el-button v-else link type="primary" @click="dialog?.show(key.kind === 'device' ? 'device' : 'service', key)">重新连接</el-button>
            <el-button link type="primary" @click="dialog?.show('certificate', key)">导入证书</el-button>
            <el-button link type="primary" :loading="testingKeyId === key.id" @click="testKey(key)">试签</el-button>
            <el-button link type="primary" @click="dialog?.show('rename', key)">改名</el-button>
            <el-button link type="danger" @click="setRetired(key, true)">停用</el-button>
          </div>
        </article>
      </template>
    </LoadState>
    <SigningKeyDialog ref="dialog" @done="reload" />
  </section>
</template>

<style scoped>
.key { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.facts { flex: 1 1 320px; min-width: 0; overflow-wrap: anywhere; }
strong { margin-right: var(--gap-2); }
</style>
