<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortText, spanText } from '@/ui/format'
import BackupProgress from '../health/BackupProgress.vue'
import { useBackups } from '../health/useBackups'
import FolderField from './FolderField.vue'
import NewBackupKey from './NewBackupKey.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

interface Key { made: Schemas['BackupSettingsMadeKey'] | undefined, kept: boolean }

const { load, open, form, edit } = useSetting('backup', () => get('/api/settings/backup'), view => ({
  folder: view.folder || view.proposed, secondFolder: view.secondFolder, needsKey: !view.keyState.fixedBy && (!view.keyNumber || view.keyState.unreadable),
}))
const backups = useBackups()
const state = computed(() => backups.data.value)
const lastBackup = computed(() => state.value?.backups[0])
const key = ref<Key>({ made: undefined, kept: false })
const isKeyDialogOpen = ref(false)

const keyFault = ({ made, kept }: Key) => ({ key: !made ? ['请点击“生成密钥”。'] : kept ? [] : ['请先下载或抄下密钥，再勾选确认。'] })

// The folder may be refused after the key was accepted. The key then stays on the form and is not sent twice.
async function putKey() {
  const [view, made] = [load.data.value!, key.value.made!]
  if (view.keyNumber === made.number) return
  await call('PUT', '/api/settings/backup/key', { version: view.keyState.version, key: made.key })
  await load.reload()
}

async function save() {
  const { version, folder, secondFolder, needsKey } = form.value!
  if (needsKey) await putKey()
  await call('PUT', '/api/settings/backup', { version, folder, secondFolder })
}

async function backUp() {
  key.value = { made: undefined, kept: false }
  await load.reload()
  if (load.data.value?.folder) await perform(() => call('POST', '/api/backups'))
  await backups.reload()
}

function changeKey() {
  key.value = { made: undefined, kept: false }
  isKeyDialogOpen.value = true
}
</script>

<template>
  <SettingRow name="backup" title="备份" purpose="自动备份全部数据，每月试行恢复一次。" verb="设置备份" :load="load" @edit="edit">
    <template #default="{ view }">
      <p v-if="!view.folder"><StateTag word="未设置" tone="bad" /> 磁盘损坏时，案卷和监测数据都无法找回。</p>
      <template v-else>
        <BackupProgress v-if="state?.doing" :doing="state.doing" :progress="state.progress" />
        <p v-else-if="lastBackup" role="status">
          <StateTag v-bind="words.BackupState[lastBackup.state]" /> 最近一次备份 {{ shortText(lastBackup.at) }} <RouterLink to="/backups">备份记录</RouterLink>
          <span v-if="lastBackup.fault || lastBackup.secondFault" class="fault">{{ plainText(lastBackup.fault ?? `第二存放处：${lastBackup.secondFault}`) }}</span>
        </p>
        <p v-else-if="state"><StateTag word="暂无备份" tone="near" /></p>
        <p>
          {{ state?.everyMinutes ? `每 ${spanText(state.everyMinutes * 60_000)}备份到` : '备份到' }} {{ view.folder }}
          <template v-if="view.secondFolder">，另存到 {{ view.secondFolder }}</template>
        </p>
        <p v-if="view.besideData"><StateTag word="同一块磁盘" tone="near" /> 备份和数据可能同时损坏。请尽快增加一块磁盘，设为第二存放处。</p>
      </template>
      <p v-if="view.keyState.fixedBy" class="hint">密钥由{{ view.keyState.fixedBy }} 指定。</p>
      <p v-else-if="view.keyState.unreadable"><StateTag word="需更换密钥" tone="bad" /> 保存的密钥无法解密，无法备份。</p>
      <p v-else-if="view.keyNumber">已加密，密钥编号 {{ view.keyNumber }}</p>
      <p v-else-if="view.folder"><StateTag word="未加密" tone="near" /></p>
    </template>
    <template #more="{ view }">
      <el-button v-if="view.folder" :disabled="Boolean(state?.doing)" @click="backUp">立即备份</el-button>
      <el-button v-if="!view.keyState.fixedBy && (view.keyNumber || view.folder)" @click="changeKey">{{ view.keyNumber ? '更换密钥' : '设置密钥' }}</el-button>
    </template>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="设置备份" verb="保存并备份" next="先试写目录，再立即备份一次。" :save="save"
    :check="model => (model.needsKey ? keyFault(key) : {})" @done="backUp">
    <FolderField v-model="form.folder" field="folder" label="备份目录" required hint="服务器上的目录，建议位于另一块磁盘。如暂无其他磁盘，可先使用默认目录。" />
    <FolderField v-model="form.secondFolder" field="secondFolder" label="第二存放处" hint="每份自动备份另存一份，建议使用挂载的网络存储；选填。" />
    <NewBackupKey v-if="form.needsKey" v-model="key.made" v-model:kept="key.kept" />
  </ActionDialog>
  <ActionDialog v-model="key" v-model:open="isKeyDialogOpen" title="新的备份密钥" verb="启用并备份" :save="putKey" :check="keyFault" @done="backUp">
    <p>密钥丢失、泄露或保管人调离时更换。此前的备份仍须使用原密钥恢复，系统不再自动清理这些备份。</p>
    <NewBackupKey v-model="key.made" v-model:kept="key.kept" />
  </ActionDialog>
</template>

<style scoped>
.fault { display: block; color: var(--overdue-text); }
</style>
