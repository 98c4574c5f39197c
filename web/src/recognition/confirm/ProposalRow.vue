<script setup lang="ts">
import { computed, ref } from 'vue'
import CutOut from './CutOut.vue'
import type { Proposal } from './proposal'

/** One value beside its cut-out. A doubted value has to be chosen or typed before it can be confirmed. */
const props = defineProps<{ proposal: Proposal, count: number, picture?: { address: string, width: number, height: number } }>()
const emit = defineEmits<{ settle: [change: Partial<Proposal>] }>()
const label = ref(props.proposal.label)
const unit = ref(props.proposal.unit)
const typed = ref(props.proposal.doubt ? '' : props.proposal.value)
const fault = ref<string>()
const isOpen = computed(() => props.proposal.state === 'open')
const name = computed(() => `${props.proposal.label || '补录项目'}${props.proposal.detail ?? ''}`)
const boxes = computed(() => [props.proposal.place?.before, props.proposal.place?.box, props.proposal.place?.after].flatMap(box => box ?? []))
/** The field may hide the end of a long text, in which a Chinese character counts twice. */
const isLong = computed(() => typed.value.replace(/\P{ASCII}/gu, 'xx').length > 22)
const isCorrected = computed(() => props.proposal.read !== '' && props.proposal.value !== props.proposal.read)

function confirm() {
  const value = typed.value.trim()
  fault.value = !label.value.trim() ? '请填写项目名称。' : !value ? '请对照原件选择或填写。' : props.proposal.check?.(value)
  if (!fault.value) emit('settle', { state: 'confirmed', value, label: label.value.trim(), unit: unit.value?.trim() })
}
</script>

<template>
  <li :class="[proposal.state, { doubted: isOpen && proposal.doubt }]" :aria-label="name"
    @keydown.enter="($event.target as Element).matches('input') && confirm()">
    <span class="count">{{ count }}</span>
    <span class="name">
      <input v-if="isOpen && proposal.isNamed" v-model="label" maxlength="40" placeholder="项目" aria-label="项目名称">
      <b v-else>{{ proposal.label }}</b>
      <small v-if="proposal.detail">{{ proposal.detail }}</small>
    </span>
    <span class="cuts">
      <template v-if="picture"><CutOut v-for="(box, at) in boxes" :key="at" :picture="picture" :box="box" /></template>
      <small v-else>请对照原件填写</small>
    </span>
    <span v-if="isOpen" class="entry">
      <input v-model="typed" class="value" maxlength="200" :placeholder="proposal.doubt ? '选择或填写' : ''" :aria-label="`${name}的识别内容`">
      <input v-if="unit !== undefined" v-model="unit" class="unit" maxlength="20" placeholder="单位" aria-label="单位">
      <button type="button" class="confirm" @click="confirm">确认</button>
      <button type="button" class="link" @click="emit('settle', { state: 'dropped' })">不采用</button>
    </span>
    <span v-else class="entry">
      <span v-if="proposal.state === 'confirmed'" class="value">
        <b>{{ proposal.value }}</b> {{ proposal.unit }}
        <small v-if="isCorrected">原识别为 <s>{{ proposal.read }}</s>，已更正</small>
        <small v-else-if="proposal.note && !proposal.doubt">{{ proposal.note }}</small>
      </span>
      <span :class="proposal.state === 'confirmed' ? 'done' : 'value'">{{ proposal.state === 'confirmed' ? '✓ 已确认' : '未采用' }}</span>
      <button type="button" class="link" @click="emit('settle', { state: 'open' })">修改</button>
    </span>
    <span v-if="isOpen && isLong" class="remark">将确认为：{{ typed }}</span>
    <div v-if="isOpen && proposal.doubt" class="remark" role="group" aria-label="存疑">
      <span><b v-if="proposal.read">存疑，识别为 {{ proposal.read }}。</b>{{ proposal.doubt.reason }}</span>
      <label v-for="choice in proposal.doubt.choices" :key="choice"><input v-model="typed" type="radio" :value="choice"> {{ choice }}</label>
    </div>
    <small v-else-if="isOpen && proposal.note" class="remark">{{ proposal.note }}</small>
    <span v-if="isOpen && fault" class="remark fault" role="alert">{{ fault }}</span>
  </li>
</template>

<style scoped>
li {
  display: grid; grid-template-columns: 24px 104px minmax(0, 4fr) minmax(0, 5fr); gap: 4px 8px; align-items: center; padding: 8px 12px;
  border-bottom: 1px solid var(--line); overflow-wrap: anywhere;
}
.doubted { background: var(--near-soft, #fdf6e3); box-shadow: inset 3px 0 var(--near); }
.dropped .cuts { opacity: 0.5; }
.count { border-radius: 12px; background: #636d67; color: #fff; font-size: 12px; line-height: 22px; text-align: center; }
.confirmed .count { background: #20693f; }
.doubted .count { background: #8a5f00; }
.cuts, .entry, .remark { display: flex; align-items: center; gap: 4px 6px; }
.cuts, .remark { flex-wrap: wrap; }
.remark { grid-column: 2 / -1; }
.remark > span { width: 100%; }
.remark b { color: var(--near-text, var(--near)); }
small { display: block; color: var(--ink-2); }
input:not([type=radio]), label, .confirm {
  min-width: 0; padding: 5px 8px; border: 1px solid var(--edge, #cfd7d3); border-radius: 4px; background: var(--surface);
  color: var(--ink); font: inherit;
}
.name input { width: 100%; }
.value { flex: 1; width: 0; }
.unit { width: 72px; }
button { flex: none; cursor: pointer; }
.entry .confirm { border-color: var(--accent); color: var(--accent); font-weight: 600; }
.link { padding: 4px 0; border: 0; background: none; color: var(--ink-2); font: inherit; }
.done { color: var(--in-time-text, var(--good)); }
.fault { color: var(--overdue-text, var(--bad)); }
@media (max-width: 700px) {
  li { grid-template-columns: 24px minmax(0, 1fr); }
  .cuts, .entry, .remark { grid-column: 1 / -1; }
  .entry { flex-wrap: wrap; justify-content: flex-end; }
  input.value { flex-basis: 100%; }
  .entry > button, .entry > input, label { min-height: 48px; min-width: 72px; }
}
</style>
