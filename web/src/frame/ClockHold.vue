<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useSession } from './session'

/** A banner above every page while the server's date awaits confirmation. The date is not pre-filled, because the server's date is in doubt. */
const session = useSession()
const { data, reload } = useLoad(() => get('/api/server-clock'))
useLive('clock', () => void reload())
const today = ref<string | null>(null)

async function confirm(day: string) {
  await perform(() => call('POST', '/api/server-clock/confirm', { today: day }), '已确认日期')
  await reload()
}
</script>

<template>
  <section v-if="data?.notice" class="hold no-print" role="alert">
    <p><b>服务器日期待确认，办理、编号、定时任务和到期删除已暂停。</b>{{ data.notice }}。查询和接收监测数据不受影响。</p>
    <form v-if="session.may('manageSettings')" @submit.prevent="today && confirm(today)">
      <span>如服务器时间有误，请校正时钟，系统将自动恢复；如无误，请填写今天的日期：</span>
      <el-date-picker v-model="today" value-format="YYYY-MM-DD" placeholder="今天的日期" aria-label="今天的日期" />
      <el-button type="primary" native-type="submit" :disabled="!today">确认日期</el-button>
    </form>
    <p v-else>请联系系统管理员确认日期或校正时钟。如您兼任系统管理员，请在右上角切换岗位。</p>
  </section>
</template>

<style scoped>
.hold {
  display: grid; flex: none; gap: var(--gap-2); padding: var(--gap-3) var(--gap-4);
  border-bottom: 2px solid var(--overdue); background: var(--surface);
}
p { margin: 0; }
b { color: var(--overdue-text); }
form { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
</style>
