<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import type { Load } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { peopleOf, type Now } from './duty'

/** Who is on duty now, and the handover from one shift to the next. */
const props = defineProps<{ load: Load<Now> }>()
const emit = defineEmits<{ changed: [] }>()
const isGiveOpen = ref(false)
const isTakeOpen = ref(false)
const giveForm = ref({ note: '' })
const takeForm = ref({ note: '' })

async function handOver() {
  await call('POST', '/api/duty/handovers', { shiftId: props.load.data.value!.mine!.id, note: giveForm.value.note })
  giveForm.value = { note: '' }
  showSuccess('已交班，等待接班人签收')
}
async function takeOver() {
  const waiting = props.load.data.value!.waiting!
  await call('POST', `/api/duty/handovers/${waiting.id}/take`, { version: waiting.version, note: takeForm.value.note })
  takeForm.value = { note: '' }
  showSuccess('已接班')
}
</script>

<template>
  <aside class="card desk">
    <h2>当前值班</h2>
    <LoadState :load="load" :rows="3">
      <template #default="{ data }">
        <p v-if="data.shifts.length === 0" class="hint">现在没有排班。<RouterLink to="/duty/roster">去排班 ›</RouterLink></p>
        <dl v-for="shift in data.shifts" :key="shift.id">
          <dt>{{ plainText(shift.organisationName) }} · {{ shift.name }}</dt>
          <dd><b>{{ plainText(peopleOf(shift)) }}</b><span class="hint">至 {{ shortText(shift.toAt) }}</span></dd>
        </dl>
        <template v-if="data.next.length">
          <h3>下一班</h3>
          <p v-for="shift in data.next" :key="shift.id" class="hint">
            {{ plainText(shift.organisationName) }} {{ shift.name }}：{{ plainText(peopleOf(shift)) }}（{{ shortText(shift.fromAt) }} 起）
          </p>
        </template>
        <section v-if="data.waiting" class="waiting">
          <h3>等您接班</h3>
          <p>{{ plainText(data.waiting.givenBy) }}（{{ data.waiting.shiftName }}）：{{ plainText(data.waiting.note) }}</p>
          <p class="hint">处置警情 {{ data.waiting.handled }} 条，移交 {{ data.waiting.openItems.length }} 项</p>
          <ul>
            <li v-for="(item, at) in data.waiting.openItems.slice(0, 8)" :key="at">
              <RouterLink :to="item.path">{{ item.kind }}：{{ plainText(item.title) }}</RouterLink>
            </li>
          </ul>
          <el-button type="primary" @click="isTakeOpen = true">签收接班</el-button>
        </section>
        <p class="acts">
          <el-button v-if="data.mine" @click="isGiveOpen = true">交班</el-button>
          <RouterLink to="/duty/roster">值班表 ›</RouterLink>
          <RouterLink to="/duty/handovers">交接班记录 ›</RouterLink>
        </p>
        <ActionDialog v-model="giveForm" v-model:open="isGiveOpen" title="交班" verb="签名交班" next="未处置的警情和逾期督办自动列入移交事项。" :save="handOver" @done="emit('changed')">
          <FormField v-slot="{ id }" field="note" label="本班情况" required>
            <el-input :id="id" v-model="giveForm.note" type="textarea" :rows="5" maxlength="4000" placeholder="例如：夜间两家企业超标，均已通知；3号数采仪断线待恢复。没有特别情况请写“无异常”。" />
          </FormField>
        </ActionDialog>
        <ActionDialog v-model="takeForm" v-model:open="isTakeOpen" title="签收接班" verb="签名接班" :save="takeOver" @done="emit('changed')">
          <FormField v-slot="{ id }" field="note" label="接班意见"><el-input :id="id" v-model="takeForm.note" type="textarea" :rows="3"
            maxlength="1000" /></FormField>
        </ActionDialog>
      </template>
    </LoadState>
  </aside>
</template>

<style scoped>
.desk { display: flex; flex-direction: column; gap: var(--gap-3); }
dl { margin: 0; }
dt { color: var(--ink-2); font-size: 13px; }
dd { display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--gap-2); margin: 0 0 var(--gap-2); }
.waiting { padding: var(--gap-3); border: 1px solid #ecd9a0; border-radius: var(--radius); background: #fdf6e3; }
.waiting ul { margin: var(--gap-2) 0; padding-left: 1.2em; }
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); }
</style>
