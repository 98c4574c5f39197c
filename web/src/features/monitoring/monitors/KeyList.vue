<script setup lang="ts">
import { shallowRef } from 'vue'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { plainText } from '@/ui/format'
import { askKeys, stateSharing } from './keys'
import { dismissHeld, releaseHeld } from './quarantine'

const session = useSession()
const skippedLoggers = shallowRef<Schemas['AskKeyChangeRefusedLogger'][]>([])

async function requestKeys(action: 'change' | 'cancel', rows: readonly { id: string }[], reload: () => Promise<void>) {
  skippedLoggers.value = await askKeys(action, rows.map(row => row.id))
  await reload()
}

async function setSharing(shared: boolean, rows: readonly { id: string }[], reload: () => Promise<void>) {
  skippedLoggers.value = await stateSharing(shared, rows.map(row => row.id))
  await reload()
}

const plainOf = (rows: readonly { mn: string }[]) => ({ ids: [], plainOf: rows.map(row => row.mn) })
</script>

<template>
  <ListPage name="logger-keys" path="/api/logger-keys" search-for="数采仪、企业、MN" :row-path="row => `/links/${row.id}`"
    :empty="{ title: '暂无加密传输的数采仪', detail: '首个密钥在现场设置，并填入数采仪档案；确认密钥仅本平台使用后，由平台到期更换。' }">
    <template #above>
      <el-alert v-if="skippedLoggers.length" type="warning" :title="`有 ${skippedLoggers.length} 台未办理`" @close="skippedLoggers = []">
        <ul class="refused"><li v-for="one in skippedLoggers" :key="one.id">{{ plainText(one.name) }}：{{ one.why }}</li></ul>
      </el-alert>
    </template>
    <template v-if="session.may('sendCommands')" #bulk="{ rows, reload }">
      <template v-if="session.may('manageMonitors') && rows.some(row => row.state === 'unencrypted')">
        <el-button @click="releaseHeld(plainOf(rows), false).then(reload)">放行明文报文</el-button>
        <el-button @click="dismissHeld(plainOf(rows)).then(reload)">忽略明文报文</el-button>
      </template>
      <el-button @click="setSharing(false, rows, reload)">仅本平台使用</el-button>
      <el-button @click="setSharing(true, rows, reload)">与其他平台共用</el-button>
      <el-button type="primary" @click="requestKeys('change', rows, reload)">更换密钥</el-button>
      <el-button @click="requestKeys('cancel', rows, reload)">取消更换</el-button>
    </template>
  </ListPage>
</template>

<style scoped>
.refused { max-height: 160px; margin: 0; padding-left: var(--gap-4); overflow-y: auto; color: var(--ink-2); }
</style>
