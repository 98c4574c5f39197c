<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import FormField from '@/ui/FormField.vue'
import NamePicker from '@/ui/NamePicker.vue'
import { showProblem } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import { sortDevices } from './devices'
import type { TaskFileView } from './task'

/** Two officers whose certificates hold on the day, and who can work the devices that are needed; nobody else is offered. */
const props = defineProps<{ task: TaskFileView, /** The officers are replaced, the order to them stays. */ again?: boolean }>()
const model = defineModel<{ lead: string, second: string, visitOn: string, instruction: string, partners: string, samplers: string, devices: string[] }>({
  required: true,
})
const offers = ref<Schemas['OfferOfficersOffers']>()
const parts = ['lead', 'second'] as const
const free = (person: string) => !!offers.value?.officers.some(one => one.personId === person)
let turn = 0

const otherOf = (part: typeof parts[number]) => (part === 'lead' ? 'second' : 'lead')
const asProposed = computed(() => !props.again && parts.every((part, at) => model.value[part] === offers.value?.proposed[at]))
/** Until a person chooses somebody, the pair follows the day and the devices. */
let byHand = props.again || parts.some(part => model.value[part])

/** Choosing the one who has the other part makes the two change places. */
function choose(part: typeof parts[number], person: string) {
  byHand = true
  if (person && model.value[otherOf(part)] === person) model.value[otherOf(part)] = model.value[part]
  model.value[part] = person
}

/** Whether he cannot go with the other who is chosen, because a device would be left without anybody to work it. */
function clashes(one: Schemas['OfferOfficersOffer'], part: typeof parts[number]) {
  const other = offers.value?.officers.find(each => each.personId === model.value[otherOf(part)])
  return !!other && other !== one && model.value.devices.some(code => !one.devices.includes(code) && !other.devices.includes(code))
}
const leftOut = computed(() => {
  const names = new Map<string, string[]>()
  for (const { name, reason } of offers.value?.excluded ?? []) names.set(reason, [...names.get(reason) ?? [], name])
  return [...names].map(([reason, some]) => `${some.join('、')}（${reason}）`).join('；')
})

watch([() => model.value.visitOn, () => model.value.devices.join() || 'none'], async ([on, devices]) => {
  // Nobody is sent to a day that is over.
  if (on < today()) return
  const mine = ++turn
  try {
    const now = await get(`/api/tasks/${props.task.id}/officers`, { on, devices })
    if (mine !== turn) return
    offers.value = now
    if (!byHand) [model.value.lead, model.value.second] = [now.proposed[0] ?? '', now.proposed[1] ?? '']
    // Whoever does not qualify on the new day is taken out, never kept silently.
    for (const part of parts) if (!free(model.value[part])) model.value[part] = ''
    // Those that a draw chose go, unless somebody else is picked.
    for (const part of parts) model.value[part] ||= now.drawn.find(person => free(person) && !parts.some(each => model.value[each] === person)) ?? ''
  }
  catch (thrown) { showProblem(thrown) }
}, { immediate: true })
</script>

<template>
  <div class="two">
    <FormField v-slot="{ id }" field="visitOn" label="检查日期" required hint="只列出当日证件有效、不在假、培训未超期、没有申报回避的执法人员。">
      <el-date-picker :id="id" v-model="model.visitOn" type="date" value-format="YYYY-MM-DD" :clearable="false" />
      <p v-if="model.visitOn < today()" class="past" role="alert">检查日期不能早于今天。</p>
    </FormField>
    <FormField v-slot="{ id }" field="devices" label="所需装备" hint="选了装备的，每人至少会操作其中一种，两人合起来全部会操作。">
      <el-select :id="id" v-model="model.devices" multiple filterable placeholder="不需要专门的装备">
        <el-option-group v-for="{ label, some } in sortDevices(offers?.devices ?? task.devices, `${task.title} ${task.facts}`)" :key="label" :label="label">
          <el-option v-for="one in some" :key="one.code" :value="one.code" :label="one.name">
            {{ one.name }}<span v-if="one.officers !== undefined" class="hint right">{{ one.officers }} 人可派</span>
          </el-option>
        </el-option-group>
      </el-select>
    </FormField>
  </div>
  <FormField v-for="part in ([['lead', '主办人'], ['second', '协办人']] as const)" :key="part[0]" v-slot="{ id }" :field="part[0]" :label="part[1]" required>
    <el-select :id="id" :model-value="model[part[0]]" filterable clearable value-on-clear="" placeholder="请选择"
      :no-data-text="offers ? '当日没有可派的持证人员' : '正在查询'" @update:model-value="(person: string) => choose(part[0], person)">
      <el-option v-for="one in offers?.officers ?? []" :key="one.personId" :value="one.personId" :label="`${one.name} · ${one.unit}`"
        :disabled="clashes(one, part[0])">
        <span>{{ plainText(one.name) }} · {{ one.unit }}</span>
        <span class="hint right">证 {{ one.certificate }}，至 {{ one.certificateTo }}<template v-if="one.busy">，当日另有 {{ one.busy }} 项</template></span>
      </el-option>
    </el-select>
  </FormField>
  <p v-if="asProposed" class="hint">已推荐两名持证人员：属地的、当日任务少的优先。可以改选。</p>
  <p v-if="offers?.visits" class="hint">这家企业当年已安排检查 {{ offers.visits.made }} 次，上限 {{ offers.visits.cap }} 次。</p>
  <p v-if="offers && task.drawn.length" class="hint">
    双随机抽中：{{ plainText(task.drawn.map(one => `${one.name}${free(one.personId) ? '' : '（当日不能派）'}`).join('、')) }}。改派他人的，请在{{
      again ? '理由' : '交代事项' }}中写明原因。
  </p>
  <p v-if="leftOut" class="hint">未列出：{{ plainText(leftOut) }}</p>
  <template v-if="!again">
    <FormField v-slot="{ id }" field="instruction" label="交代事项"><el-input :id="id" v-model="model.instruction" type="textarea" :rows="2" /></FormField>
    <FormField v-slot="{ id }" field="partners" label="协同单位" hint="联合检查、跨区域检查时填写，写进检查审批表。">
      <NamePicker :id="id" v-model="model.partners" picks="units" />
    </FormField>
    <FormField v-slot="{ id }" field="samplers" label="采样人员" hint="监测站一同前往的填写。"><NamePicker :id="id" v-model="model.samplers" picks="people" /></FormField>
  </template>
</template>

<style scoped>
.two { display: grid; grid-template-columns: repeat(auto-fit, minmax(240px, 1fr)); column-gap: var(--gap-4); }
.past { color: var(--overdue-text); font-size: 13px; }
.right { float: right; margin-left: var(--gap-4); }
</style>
