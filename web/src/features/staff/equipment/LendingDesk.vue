<script setup lang="ts">
import { computed, onActivated, onMounted, ref } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText, today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { useColleagues } from '../library/colleagues'
import { shortKind } from './choices'

/** The storeroom counter: a hand scanner types each label followed by Enter, and one click processes all scanned devices. Each device succeeds or fails
 * independently. */
interface Line { device: RowOf<'/api/equipment'>, done?: string, refused?: string }

const lines = ref<Line[]>([])
const [scanText, statusText, purpose, borrowerId, until] = [ref(''), ref(''), ref(''), ref(''), ref(today())]
const box = ref<HTMLInputElement>()
const busy = ref(false)
const borrowers = useColleagues('keepEquipment')
const pendingLines = computed(() => lines.value.filter(line => !line.done))
const focus = () => box.value?.focus()
for (const hook of [onMounted, onActivated]) hook(focus)

// The scanner does not wait for a response, so the input is cleared at once and the scanned labels are queued.
let queue = Promise.resolve()
function scan() {
  const text = scanText.value.trim()
  scanText.value = ''
  if (text) queue = queue.then(() => addDevice(text))
}
async function addDevice(text: string) {
  try {
    const device = await get('/api/equipment/scanned', { text })
    if (lines.value.some(line => line.done)) statusText.value = ''
    lines.value = [{ device }, ...pendingLines.value.filter(line => line.device.id !== device.id)]
  }
  catch (thrown) { statusText.value = `“${text.slice(-30)}”：${asProblem(thrown).title}` }
}

async function applyToAll(word: string, act: (device: Line['device']) => Promise<unknown>) {
  busy.value = true
  await queue
  const batch = pendingLines.value
  for (const line of batch)
    try {
      await act(line.device)
      Object.assign(line, { done: `已${word}`, refused: undefined })
    }
    catch (thrown) {
      const { status, title } = asProblem(thrown)
      line.refused = status === 409 ? '扫码后该装备已被他人操作，请重新扫码。' : title
    }
  const failedCount = pendingLines.value.length
  statusText.value = `已${word} ${batch.length - failedCount} 件${failedCount ? `；${failedCount} 件未${word}，原因见各行` : ''}。`
  busy.value = false
  focus()
}
function lend() {
  if (!borrowerId.value || !until.value) statusText.value = '借出前请选择借用人和应还日期。'
  else void applyToAll('借出', ({ id, version }) =>
    call('POST', `/api/equipment/${id}/lend`, { version, borrowerId: borrowerId.value, until: until.value, purpose: purpose.value }))
}
const takeBack = () => applyToAll('归还', ({ id, version }) => call('POST', `/api/equipment/${id}/take-back`, { version }))
function resetLines(remainingLines: Line[]) {
  [lines.value, statusText.value] = [remainingLines, '']
  focus()
}
</script>

<template>
  <div class="desk">
    <section class="card">
      <PageTitle />
      <form @submit.prevent="scan">
        <el-input ref="box" v-model="scanText" size="large" aria-label="标签或装备编号" placeholder="用扫码枪扫描标签，或输入装备编号后回车" autocomplete="off" />
      </form>
      <p class="said" role="status">{{ statusText }}</p>
      <EmptyState v-if="!lines.length" kind="empty" title="请逐件扫码" detail="已扫描的装备在此列出，可一次全部借出或归还。" />
      <ul v-else class="unmarked">
        <li v-for="line in lines" :key="line.device.id">
          <div>
            <RouterLink :to="`/equipment/${line.device.id}`">{{ line.device.number }}</RouterLink> <b>{{ shortKind(line.device.kindName) }}</b>
            <p class="hint">
              {{ plainText(line.device.modelName) }}，{{ line.device.organisationName }}，{{ plainText(line.device.location) || '未填存放位置' }}
            </p>
            <p v-if="line.refused" class="fault">{{ line.refused }}</p>
          </div>
          <StateTag v-if="line.done" :word="line.done" tone="good" />
          <template v-else>
            <StateTag v-if="line.device.calibration !== 'exempt'" v-bind="words.CalibrationStanding[line.device.calibration]" />
            <StateTag v-if="line.device.borrowerName" :word="`借给${line.device.borrowerName}`" tone="blue" />
            <StateTag v-else v-bind="words.EquipmentState[line.device.state]" />
            <el-button text :disabled="busy" @click="resetLines(lines.filter(other => other !== line))">移除</el-button>
          </template>
        </li>
      </ul>
    </section>
    <aside class="card">
      <h2>待办理 {{ pendingLines.length }} 件</h2>
      <label for="borrower">借用人</label>
      <el-select id="borrower" v-model="borrowerId" filterable placeholder="输入姓名查找" @change="focus" :options="optionsOf(borrowers)" />
      <label for="until">应还日期</label>
      <el-date-picker id="until" v-model="until" value-format="YYYY-MM-DD" :clearable="false" />
      <label for="purpose">用途</label>
      <el-input id="purpose" v-model="purpose" :maxlength="200" placeholder="选填" />
      <el-button type="primary" size="large" :disabled="busy || !pendingLines.length" @click="lend">全部借出</el-button>
      <hr>
      <el-button size="large" :disabled="busy || !pendingLines.length" @click="takeBack">全部归还</el-button>
      <el-button text :disabled="busy || !lines.length" @click="resetLines([])">清空列表</el-button>
      <RouterLink to="/equipment?state=overdue">查看逾期未还的装备</RouterLink>
    </aside>
  </div>
</template>

<style scoped>
.desk { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-4); }
section { flex: 1 1 420px; min-width: 0; }
h1 { margin-bottom: var(--gap-3); }
.said { min-height: 21px; margin: var(--gap-2) 0; font-weight: 600; overflow-wrap: anywhere; }
li { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
li > div { flex: 1 1 220px; }
li b { margin-left: var(--gap-2); }
aside { display: flex; flex: 0 1 300px; flex-direction: column; gap: var(--gap-2); }
aside .el-button { margin: var(--gap-2) 0 0; }
aside :deep(.el-date-editor) { width: 100%; }
aside a { text-align: center; }
label { font-size: 13px; font-weight: 600; }
hr { width: 100%; margin: var(--gap-2) 0 0; border: 0; border-top: 1px solid var(--line); }
</style>
