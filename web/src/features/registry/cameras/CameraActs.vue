<script setup lang="ts">
import { ElMessage } from 'element-plus'
import { computed, ref, shallowRef } from 'vue'
import { call, get, post } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { perform, confirmAction, showSuccess, useBusy } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import type { FormValues } from '@/ui/formOptions'

/** The monitoring centre's actions on one camera or on all ticked cameras. */
const props = defineProps<{ cameras: readonly RowOf<'/api/cameras'>[] }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const ids = computed(() => props.cameras.map(camera => camera.id))
const isLoginOpen = ref(false)
const isNoteOpen = ref(false)
const { busy: isChecking, run } = useBusy()
/** The cameras as they were when the form opened, because the password is meant for the addresses that the form shows. */
const formCameras = shallowRef(props.cameras)
const hosts = computed(() =>
  [...new Set(formCameras.value.flatMap(camera => [camera.address, camera.snapshot]).flatMap(address => address?.split('/')[2] ?? []))])
const httpsCameras = computed(() => props.cameras.filter(camera => [camera.address, camera.snapshot].some(address => /^https:/i.test(address ?? ''))))
const { busy: isReading, run: runReading } = useBusy()
const isTrustOpen = ref(false)
const trust = ref({ ids: [] as string[], certificates: [] as { host: string, fingerprint: string }[] })

function openLogin() {
  formCameras.value = [...props.cameras]
  isLoginOpen.value = true
}

async function sendLogin(login: FormValues) {
  const cameras = formCameras.value.map(({ id, stamp }) => ({ id, stamp }))
  const { count } = await post('/api/cameras/account', { ...login, cameras }) as Schemas['SetUpCamerasChanged']
  showSuccess(`已${login.account ? '设置' : '清除'} ${count} 台摄像机的账号`)
  if (count === 1) void check()
}

async function readCertificates() {
  const cameraIds = httpsCameras.value.map(camera => camera.id)
  const certificates = await runReading(async () => {
    const byHost = new Map<string, typeof trust.value.certificates[number]>()
    for (const id of cameraIds) for (const each of await get(`/api/cameras/${id}/certificates`)) byHost.set(each.host, each)
    return [...byHost.values()]
  })
  if (!certificates) return
  trust.value = { ids: cameraIds, certificates }
  if (certificates.length) isTrustOpen.value = true
  else ElMessage.warning('没有需要信任的证书：证书已受信任，或摄像机当前无法连接')
}

async function saveTrust() {
  const { count } = await call('POST', '/api/cameras/certificates', trust.value)
  showSuccess(`已信任 ${count} 台摄像机的证书`)
  if (ids.value.length === 1) void check()
}

async function distrust() {
  if (!await confirmAction('取消后，将无法从这些 https 地址获取图片，直到重新信任。', '取消信任')) return
  if (await perform(() => call('POST', '/api/cameras/certificates', { ids: ids.value, certificates: [] }), '已取消信任')) emit('done')
}

async function check() {
  await run(() => call('POST', `/api/cameras/${ids.value[0]!}/check`), '已检查')
  emit('done')
}

async function setSwitches(switches: { records?: boolean, pictureIgnored?: boolean }) {
  if (switches.records === false && !await confirmAction('停止后，循环录像将被清除，超标时不再留存录像。已留存的录像不受影响。', '停止录像')) return
  const cameraIds = ids.value
  const result = await perform(() => call('POST', '/api/cameras/switches', { ids: cameraIds, ...switches }))
  if (!result) return
  showSuccess(`已设置 ${result.count} 台${result.count < cameraIds.length ? `，另有 ${cameraIds.length - result.count} 台无 rtsp 地址，无法录像` : ''}`)
  emit('done')
}
</script>

<template>
  <div v-if="session.may('editSources')" class="camera-acts">
    <el-button size="small" :type="cameras.some(camera => camera.condition === 'needsAccount') ? 'primary' : 'default'" @click="openLogin">设置账号</el-button>
    <el-button v-if="httpsCameras.length" size="small" :loading="isReading" @click="readCertificates">信任证书</el-button>
    <el-button v-if="cameras.some(camera => camera.certificateTrusted)" size="small" @click="distrust">取消信任</el-button>
    <el-button v-if="cameras.some(camera => camera.since)" size="small" @click="isNoteOpen = true">登记处理情况</el-button>
    <el-button v-if="cameras.some(camera => !camera.records)" size="small" @click="setSwitches({ records: true })">开启录像</el-button>
    <el-button v-if="cameras.some(camera => camera.records)" size="small" @click="setSwitches({ records: false })">停止录像</el-button>
    <el-button v-if="cameras.some(camera => !camera.pictureIgnored)" size="small" title="用于平时不开灯的室内点位" @click="setSwitches({ pictureIgnored: true })">
      不检查画面
    </el-button>
    <el-button v-if="cameras.some(camera => camera.pictureIgnored)" size="small" @click="setSwitches({ pictureIgnored: false })">恢复检查画面</el-button>
    <el-button v-if="cameras.length === 1" size="small" :loading="isChecking" @click="check">立即检查</el-button>
    <RequestForm v-model:open="isLoginOpen" path="/api/cameras/account" :title="`设置 ${formCameras.length} 台摄像机的账号`" verb="保存"
      next="密码加密保存，不再显示。地址改动后须重新设置。" :initial="{ account: formCameras[0]?.account }"
      :overrides="{ password: { kind: 'password' }, allowsPlain: { kind: 'tick' } }" :send="sendLogin" @done="emit('done')">
      <template #above><p class="hosts">密码将用于：{{ plainText(hosts.join('、')) || '尚未填写地址' }}</p></template>
    </RequestForm>
    <ActionDialog v-model="trust" v-model:open="isTrustOpen" title="信任摄像机自带的证书" verb="信任" :save="saveTrust" next="更换证书后须重新信任。" @done="emit('done')">
      <p>系统无法核实以下证书。信任后，摄像机密码将发送给出示该证书的设备，请先与运维单位核对指纹。</p>
      <p v-for="each in trust.certificates" :key="each.host" class="gap-around">
        <strong>{{ each.host }}</strong> 的 SHA-256 指纹：<br><code>{{ each.fingerprint.replace(/.{8}/g, '$& ') }}</code>
      </p>
    </ActionDialog>
    <RequestForm v-model:open="isNoteOpen" path="/api/cameras/note" title="登记处理情况" verb="登记" next="登记后不再列入待办；恢复后如再次异常，将重新提醒。"
      :extra-body="{ ids }" @done="emit('done')" />
  </div>
</template>

<style scoped>
.camera-acts { display: flex; flex-wrap: wrap; gap: var(--gap-2); }
.camera-acts > .el-button { margin: 0; }
.hosts { max-height: 120px; overflow-y: auto; }
</style>
