<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { toneColours } from '@/ui/map/points'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** One suspect source of a tracing. The chosen card lists the reasons for and against suspicion. The slot shows the response taken or available. */
const props = defineProps<{ suspect: Schemas['TraceSuspect'], rank?: number, chosen: boolean }>()
const emit = defineEmits<{ choose: [] }>()
const level = computed(() => words.SuspectLevel[props.suspect.level])
const colour = computed(() => toneColours[level.value.tone ?? 'plain'])
const sides = computed(() => [
  { title: '依据', against: false, reasons: props.suspect.reasons.filter(one => !one.against) },
  { title: '不支持的情况', against: true, reasons: props.suspect.reasons.filter(one => one.against) },
])
</script>

<template>
  <li class="suspect" :class="{ chosen }">
    <button type="button" class="head" :aria-expanded="chosen" @click="emit('choose')">
      <span class="rank" :style="{ borderColor: colour }">{{ rank ?? '排' }}</span>
      <span class="who">
        <b>{{ plainText(suspect.name) }}</b>
        <small>{{ suspect.where }}{{ suspect.outletName ? ` · ${plainText(suspect.outletName)}` : '' }}</small>
      </span>
      <span v-if="rank" class="score"><b>{{ suspect.score }}</b> 分<i><i :style="{ width: `${suspect.score}%`, background: colour }" /></i></span>
      <StateTag v-bind="level" />
    </button>
    <div v-if="chosen" class="why">
      <template v-for="side in sides" :key="side.title">
        <h3>{{ side.title }}</h3>
        <p v-for="reason in side.reasons" :key="reason.words" class="reason">
          <span>{{ plainText(reason.words) }}</span>
          <b v-if="reason.points" :class="{ against: side.against }">{{ reason.points > 0 ? '+' : '' }}{{ reason.points }}</b>
        </p>
        <p v-if="!side.reasons.length" class="reason hint">{{ side.against ? '数据中未发现；是否违法仍须现场核实' : '没有' }}</p>
      </template>
    </div>
    <div v-if="chosen || $slots.default" class="foot">
      <slot />
      <RouterLink v-if="chosen" :to="`/sources/${suspect.enterpriseId}`" class="file">企业档案</RouterLink>
    </div>
  </li>
</template>

<style scoped>
.suspect { border: 1px solid var(--line); border-radius: var(--radius); }
.chosen { border-color: var(--accent); box-shadow: 0 0 0 1px var(--accent); }
.head { display: flex; align-items: center; gap: 10px; width: 100%; padding: 8px 12px; border: 0; background: none; text-align: left; cursor: pointer; }
.head:hover, .chosen .head { background: #f3f8f6; }
.rank { flex: none; width: 28px; border: 2px solid; border-radius: var(--radius); color: var(--ink); font-weight: 600; line-height: 24px; text-align: center; }
.who { flex: 1; min-width: 0; color: var(--ink); overflow-wrap: anywhere; }
.who small { display: block; color: var(--ink-3); font-size: 12px; }
.score { flex: none; width: 48px; color: var(--ink-3); font-size: 12px; text-align: right; }
.score b { color: var(--ink); font-size: 18px; }
.score i { display: block; height: 4px; border-radius: 2px; background: var(--line); overflow: hidden; }
.why { padding: 0 12px; }
h3 { margin: var(--gap-2) 0 2px; color: var(--ink-3); font-size: 12px; }
.reason { display: flex; justify-content: space-between; gap: var(--gap-3); padding: 2px 0; font-size: 13px; }
.reason b { color: var(--overdue-text); font-variant-numeric: tabular-nums; }
.reason b.against { color: var(--in-time-text); }
.foot { display: flex; align-items: center; gap: var(--gap-3); padding: var(--gap-2) 12px 10px; font-size: 13px; }
.file { flex: none; margin-left: auto; }
</style>
