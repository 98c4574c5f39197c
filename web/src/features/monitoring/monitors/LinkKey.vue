<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import { askKeys, stateSharing } from './keys'

/** The status of one logger's key, with the buttons that change it. */
const props = defineProps<{ monitor: string }>()
const session = useSession()
const load = useLoad(() => get('/api/logger-keys', { monitor: props.monitor }))
useLive(['links', 'sources'], () => void load.reload())
const row = computed(() => load.data.value?.items[0])
const refusal = ref<string>()

async function requestKey(action: 'change' | 'cancel') {
  refusal.value = (await askKeys(action, [props.monitor]))[0]?.why
  await load.reload()
}

async function setSharing(shared: boolean) {
  refusal.value = (await stateSharing(shared, [props.monitor]))[0]?.why
  await load.reload()
}
</script>

<template>
  <div v-if="row" class="in-row">
    <StateTag v-bind="words.LoggerKeyState[row.state]" />
    <span v-if="row.since">{{ dayText(row.since) }} 启用{{ row.dueAt ? `，${dayText(row.dueAt)} 到期` : '' }}</span>
    <span v-if="row.note">{{ row.note }}</span>
    <span v-if="session.may('sendCommands')">
      <el-button v-if="row.shared !== false" size="small" @click="setSharing(false)">确认仅本平台使用</el-button>
      <el-button v-if="row.shared !== true" size="small" @click="setSharing(true)">登记为与其他平台共用</el-button>
      <el-button size="small" @click="requestKey('change')">更换密钥</el-button>
      <el-button v-if="row.wantedBy" size="small" @click="requestKey('cancel')">取消更换</el-button>
    </span>
    <span v-if="refusal" class="fault" role="alert">{{ refusal }}</span>
  </div>
  <span v-else-if="load.data.value">未登记密钥，明文传输</span>
</template>
