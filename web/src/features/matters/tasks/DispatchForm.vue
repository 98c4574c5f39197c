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

/** Chooses two officers whose certificates are valid on the visit day and who can operate the required devices. Nobody else is offered. */
const props = defineProps<{ task: TaskFileView, /** The officers are replaced, the order to them stays. */ again?: boolean }>()
const model = defineModel<{ lead: string, second: string, visitOn: string, instruction: string, partners: string, samplers: string, devices: string[] }>({
  required: true,
})
const offers = ref<Schemas['OfferOfficersOffers']>()
const roles = ['lead', 'second'] as const
const isAvailable = (person: string) => !!offers.value?.officers.some(one => one.personId === person)
let latestRequest = 0

const otherOf = (part: typeof roles[number]) => (part === 'lead' ? 'second' : 'lead')
const isProposedPair = computed(() => !props.again && roles.every((part, at) => model.value[part] === offers.value?.proposed[at]))
/** Until the user chooses an officer, the pair is proposed anew whenever the day or the devices change. */
let chosenByHand = props.again || roles.some(part => model.value[part])

/** Choosing the officer who holds the other role swaps the two officers. */
function chooseOfficer(part: typeof roles[number], person: string) {
  chosenByHand = true
  if (person && model.value[otherOf(part)] === person) model.value[otherOf(part)] = model.value[part]
  model.value[part] = person
}

/** Whether this officer cannot be paired with the other chosen officer, because neither could operate one of the devices. */
function clashes(one: Schemas['OfferOfficersOffer'], part: typeof roles[number]) {
  const other = offers.value?.officers.find(each => each.personId === model.value[otherOf(part)])
  return !!other && other !== one && model.value.devices.some(code => !one.devices.includes(code) && !other.devices.includes(code))
}
const excludedText = computed(() => {
  const names = new Map<string, string[]>()
  for (const { name, reason } of offers.value?.excluded ?? []) names.set(reason, [...names.get(reason) ?? [], name])
  return [...names].map(([reason, some]) => `${some.join('、')}（${reason}）`).join('；')
})

watch([() => model.value.visitOn, () => model.value.devices.join() || 'none'], async ([on, devices]) => {
  // No officers are offered for a past day.
  if (on < today()) return
  const thisRequest = ++latestRequest
  try {
    const response = await get(`/api/tasks/${props.task.id}/officers`, { on, devices })
    if (thisRequest !== latestRequest) return
    offers.value = response
    if (!chosenByHand) [model.value.lead, model.value.second] = [response.proposed[0] ?? '', response.proposed[1] ?? '']
    // An officer who does not qualify on the new day is removed, never silently retained.
    for (const part of roles) if (!isAvailable(model.value[part])) model.value[part] = ''
    // The officers chosen by a draw fill the empty roles, unless the user picks somebody else.
    for (const part of roles) model.value[part] ||= response.drawn.find(person => isAvailable(person) && !roles.some(each => model.value[each] === person))
      ?? ''
  }
  catch (thrown) { showProblem(thrown) }
}, { immediate: true })
</script>

<template>
  <div class="two">
    <FormField v-slot="{ id }" field="visitOn" label="检查日期" required hint="仅列出当日证件有效、未休假、培训未超期、未申报回避的执法人员。">
      <el-date-picker :id="id" v-model="model.visitOn" type="date" value-format="YYYY-MM-DD" :clearable="false" />
      <p v-if="model.visitOn < today()" class="past fault small-text" role="alert">检查日期不能早于今天。</p>
    </FormField>
    <FormField v-slot="{ id }" field="devices" label="所需装备" hint="如选择装备，每人须至少会操作其中一种，且两人合计能操作全部装备。">
      <el-select :id="id" v-model="model.devices" multiple filterable placeholder="无需专用装备">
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
      :no-data-text="offers ? '当日无可派的持证人员' : '正在查询'" @update:model-value="(person: string) => chooseOfficer(part[0], person)">
      <el-option v-for="one in offers?.officers ?? []" :key="one.personId" :value="one.personId" :label="`${one.name} · ${one.unit}`"
        :disabled="clashes(one, part[0])">
        <span>{{ plainText(one.name) }} · {{ one.unit }}</span>
        <span class="hint right">证 {{ one.certificate }}，至 {{ one.certificateTo }}<template v-if="one.busy">，当日另有 {{ one.busy }} 项</template></span>
      </el-option>
    </el-select>
  </FormField>
  <p v-if="isProposedPair" class="hint">已推荐两名持证人员：属地及当日任务较少的人员优先。可改选。</p>
  <p v-if="offers?.visits" class="hint">该企业当年已安排检查 {{ offers.visits.made }} 次，上限 {{ offers.visits.cap }} 次。</p>
  <p v-if="offers && task.drawn.length" class="hint">
    双随机抽中：{{ plainText(task.drawn.map(one => `${one.name}${isAvailable(one.personId) ? '' : '（当日不可派）'}`).join('、')) }}。如改派他人，请在{{
      again ? '理由' : '交代事项' }}中填写原因。
  </p>
  <p v-if="excludedText" class="hint">未列出：{{ plainText(excludedText) }}</p>
  <template v-if="!again">
    <FormField v-slot="{ id }" field="instruction" label="交代事项"><el-input :id="id" v-model="model.instruction" type="textarea" :rows="2" /></FormField>
    <FormField v-slot="{ id }" field="partners" label="协同单位" hint="联合检查、跨区域检查时填写，将写入检查审批表。">
      <NamePicker :id="id" v-model="model.partners" picks="units" />
    </FormField>
    <FormField v-slot="{ id }" field="samplers" label="采样人员" hint="监测站一同前往时填写。"><NamePicker :id="id" v-model="model.samplers" picks="people" /></FormField>
  </template>
</template>

<style scoped>
.two { display: grid; grid-template-columns: repeat(auto-fit, minmax(240px, 1fr)); column-gap: var(--gap-4); }
.right { float: right; margin-left: var(--gap-4); }
</style>
