<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { recall, remember } from '@/ui/remembered'
import { DAY, dateText, dayName, isoText, toMillis } from '@/ui/format'

/** Buttons to import an official forecast or enter it by hand. The form has a line for the day of issue and for each of the next seven days. */
const emit = defineEmits<{ done: [] }>()
const [session, router, divisions] = [useSession(), useRouter(), useDivisions()]
const columns = [['range', 'AQI范围', '如80-110'], ['grade', '级别', '按范围定级'], ['primary', '首要污染物', '如PM2.5'], ['words', '预报说明', '']] as const
const blankForm = () => ({
  division: divisions.area,
  issuer: recall<string>('forecast.issuer') ?? '',
  issuedAt: isoText(),
  days: Array.from({ length: 8 }, () => ({ range: '', grade: '', primary: '', words: '' })),
})
const [model, open] = [ref(blankForm()), ref(false)]
const dayOf = (offset: number) => dateText(toMillis(model.value.issuedAt || isoText()) + offset * DAY)

function openDialog() { [model.value, open.value] = [blankForm(), true] }
async function save() {
  const days = model.value.days.flatMap((line, offset) => (Object.values(line).some(text => text.trim()) ? [{ ...line, day: dayOf(offset) }] : []))
  await call('POST', '/api/official-forecasts', { ...model.value, days })
  remember('forecast.issuer', model.value.issuer)
}
</script>

<template>
  <template v-if="session.may('writeReports')">
    <el-button @click="router.push('/official-forecasts/import')">导入</el-button>
    <el-button type="primary" @click="openDialog">录入正式预报</el-button>
    <ActionDialog v-model="model" v-model:open="open" title="录入正式预报" verb="发布" next="立即向社会公开，此后可订正或撤回。" wide :save="save"
      :check="it => ({ issuedAt: it.issuedAt ? undefined : ['请填写发布时间。'] })" @done="emit('done')">
      <div class="head">
        <FormField v-slot="{ id }" field="division" label="地区" required><DivisionSelect :id="id" v-model="model.division" /></FormField>
        <FormField v-slot="{ id }" field="issuer" label="发布单位" required><el-input :id="id" v-model="model.issuer" placeholder="如省环境监测中心站" /></FormField>
        <FormField v-slot="{ id }" field="issuedAt" label="发布时间" required><MomentPicker :id="id" v-model="model.issuedAt" /></FormField>
      </div>
      <FormField field="days" label="各天的预报" hint="未预报的日期留空。AQI范围和级别至少填一项，跨级时填写为“良-轻度”。">
        <table>
          <thead><tr><th>日期</th><th v-for="[key, label] in columns" :key="key" :class="key">{{ label }}</th></tr></thead>
          <tbody>
            <tr v-for="(line, later) in model.days" :key="later">
              <th scope="row">{{ dayName(dayOf(later)) }}</th>
              <td v-for="[key, label, example] in columns" :key="key">
                <el-input v-model="line[key]" :aria-label="`${dayName(dayOf(later))}${label}`" :placeholder="later === 0 ? example : ''" />
              </td>
            </tr>
          </tbody>
        </table>
      </FormField>
    </ActionDialog>
  </template>
</template>

<style scoped>
.head { display: grid; grid-template-columns: repeat(auto-fit, minmax(190px, 1fr)); gap: var(--gap-3); } .head :deep(.el-date-editor) { width: 100%; }
table { width: 100%; } th, td { padding: 2px 6px 2px 0; } th { font-weight: 400; text-align: left; white-space: nowrap; } .words { width: 34%; }
</style>
