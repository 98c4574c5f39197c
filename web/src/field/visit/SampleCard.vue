<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { isMistyped, bottleOf, labelOf } from '@/features/matters/samples/labels'
import {
  appearances, containers, describeContact, detailsOf, findPreservation, isDoubled, listFactors, listMethods, placeSample, preservatives, splitNames,
  toggleName, withMethod, type Choices, type Details, type Taken,
} from '@/features/matters/samples/sampling'
import { halfWidth, minuteText } from '@/ui/format'
import { numberOf } from '../notebook/gauge'
import type { Content } from '../notebook/notes'
import Entry from '../ui/Entry.vue'

/** One bottle of a visit. Whatever the phone knows is tapped; only the numbers on bottle and seal, and the flow, are typed. */
const props = defineProps<{ sample: Taken, content: Content, choices: Choices | undefined, change: (to: (was: Taken) => Partial<Taken>) => Promise<unknown> }>()
defineEmits<{ remove: [] }>()

const details = computed(() => detailsOf(props.sample, props.content))
const outlet = computed(() => props.choices?.outlets.find(one => one.id === details.value.outletId))
const chosenFactors = computed(() => splitNames(props.sample.factors))
const offeredFactors = computed(() => [...new Set([...outlet.value?.factors ?? [], ...chosenFactors.value])])
const otherFactors = computed(() => listFactors(props.choices, outlet.value).filter(name => !offeredFactors.value.includes(name)))
const methods = computed(() => listMethods(props.choices, outlet.value))
const lastPreservation = computed(() => findPreservation(props.choices, chosenFactors.value))
const valueOf = (event: Event) => (event.target as HTMLSelectElement).value

const changeDetails = (to: (was: Details) => Partial<Details>) =>
  props.change(was => ({ details: { ...detailsOf(was, props.content), ...to(detailsOf(was, props.content)) } }))
const chooseOutlet = (id?: string) =>
  props.change(was => placeSample(detailsOf(was, props.content), props.choices?.outlets.find(one => one.id === id), props.choices))
const toggleFactor = (name: string) => props.change(was => ({ factors: toggleName(was.factors, name) }))
const chooseAttendance = (attendance: Details['attendance']) =>
  changeDetails(() => ({ attendance, attended: attendance === 'party' ? describeContact(props.content) : '' }))

function addFactor(event: Event) {
  const name = valueOf(event)
  ;(event.target as HTMLSelectElement).value = ''
  return name ? toggleFactor(name) : undefined
}
</script>

<template>
  <section class="card">
    <div class="line"><h3>样品，{{ minuteText(sample.at).slice(11) }} 采</h3><button type="button" class="plain" @click="$emit('remove')">划掉</button></div>
    <div class="pair">
      <Entry label="样品编号" :value="sample.bottle" :save="typed => change(() => ({ bottle: labelOf(typed) }))" />
      <Entry label="封条号" :value="sample.seal" :save="typed => change(() => ({ seal: halfWidth(typed) }))" />
    </div>
    <p v-if="isDoubled(sample, content.samples ?? [])" class="note bad">与另一个样品的编号相同，请改正或删除其中一个。</p>
    <p v-else-if="isMistyped(bottleOf(sample.bottle))" class="note">编号的校验位不正确，请对照标签核对。</p>

    <p v-if="choices?.outlets.length" class="hint">排放口</p>
    <div v-if="choices?.outlets.length" class="chips" role="group" aria-label="排放口">
      <button v-for="one in choices.outlets" :key="one.id" type="button" class="chip" :aria-pressed="one === outlet"
        @click="chooseOutlet(one.id)">{{ one.name }}</button>
      <button type="button" class="chip" :aria-pressed="!outlet && !!sample.point" @click="chooseOutlet()">其他点位</button>
    </div>
    <Entry v-if="!outlet" label="采样点位" :value="sample.point" :save="point => change(() => ({ point }))" />

    <p v-if="offeredFactors.length" class="hint">测定的项目，可多选</p>
    <div v-if="offeredFactors.length" class="chips" role="group" aria-label="测定的项目">
      <button v-for="name in offeredFactors" :key="name" type="button" class="chip" :aria-pressed="chosenFactors.includes(name)"
        @click="toggleFactor(name)">{{ name }}</button>
    </div>
    <label v-if="otherFactors.length" class="field">
      添加项目
      <select @change="addFactor"><option value="">从目录中选择</option><option v-for="name in otherFactors" :key="name">{{ name }}</option></select>
    </label>
    <Entry label="监测项目" :value="sample.factors" placeholder="目录外的项目请在此填写，用顿号分隔" :save="factors => change(() => ({ factors }))" />

    <label v-if="methods.length" class="field">
      采样方式
      <select :value="details.method" @change="event => changeDetails(was => withMethod(was, methods.find(one => one.id === valueOf(event))))">
        <option v-for="one in methods" :key="one.id" :value="one.id">{{ one.name }}</option>
      </select>
    </label>
    <div class="pair">
      <Entry label="样品数" mode="decimal" :value="String(details.count)"
        :save="typed => changeDetails(() => ({ count: Math.min(1000, Math.max(1, Number.parseInt(halfWidth(typed)) || 1)) }))" />
      <Entry label="流量" :value="details.flow" placeholder="选填" :save="flow => changeDetails(() => ({ flow }))" />
      <Entry v-if="outlet?.element !== 'air'" label="日排水，吨" mode="decimal" :value="details.dailyTonnes?.toString()" placeholder="选填"
        :save="typed => changeDetails(() => ({ dailyTonnes: numberOf(typed) ?? null }))" />
    </div>
    <button v-if="lastPreservation && !details.preservative" type="button" class="button" @click="changeDetails(() => lastPreservation!)">
      同上次：{{ lastPreservation.container }}，{{ lastPreservation.preservative }}
    </button>
    <p class="hint">容器</p>
    <div class="chips" role="group" aria-label="容器">
      <button v-for="container in containers" :key="container" type="button" class="chip" :aria-pressed="details.container === container"
        @click="changeDetails(() => ({ container }))">{{ container }}</button>
    </div>
    <p class="hint">保存方法，可多选</p>
    <div class="chips" role="group" aria-label="保存方法">
      <button v-for="name in preservatives" :key="name" type="button" class="chip" :aria-pressed="splitNames(details.preservative).includes(name)"
        @click="changeDetails(was => ({ preservative: toggleName(was.preservative, name) }))">{{ name }}</button>
    </div>
    <template v-if="outlet?.element !== 'air'">
      <p class="hint">样品性状，可多选</p>
      <div class="chips" role="group" aria-label="样品性状">
        <button v-for="name in appearances" :key="name" type="button" class="chip" :aria-pressed="splitNames(details.appearance ?? '').includes(name)"
          @click="changeDetails(was => ({ appearance: toggleName(was.appearance ?? '', name) || undefined }))">{{ name }}</button>
      </div>
    </template>
    <label class="field">
      当事人是否在场
      <select :value="details.attendance" @change="event => chooseAttendance(valueOf(event) as Details['attendance'])">
        <option v-for="({ word }, key) in words.Attendance" :key="key" :value="key">{{ word }}</option>
      </select>
    </label>
    <Entry v-if="details.attendance !== 'nobody'" :label="details.attendance === 'party' ? '在场人' : '见证人，或录像的名称'" :value="details.attended"
      :save="attended => changeDetails(() => ({ attended }))" />
    <slot />
  </section>
</template>
