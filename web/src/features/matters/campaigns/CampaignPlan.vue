<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import type { FormValues } from '@/ui/formOptions'
import type { NextAction } from '@/ui/nextActions'
import { dayText, plainText, today } from '@/ui/format'

/** The approval of a campaign, its filing and publication, and who joins it from elsewhere. */
const props = defineProps<{ plan: Schemas['ReadCampaignPlanPlan'], next: readonly NextAction[], from: string, until: string }>()
defineEmits<{ act: [key: string, initial: FormValues] }>()
const isOffered = (key: string) => props.next.some(one => one.act === key)
const steps = computed(() => {
  const { needsApproval, approval, filing, notice } = props.plan
  return !needsApproval && !approval ? [] : [
    {
      key: 'approve', name: '批准', word: '登记批准', initial: { on: today(), ...approval },
      done: approval && `${approval.by} ${approval.on} ${approval.fromAbove ? '部署' : '批准'}，${approval.number}`,
    },
    { key: 'file', name: '备案', word: '登记备案', initial: { on: today(), ...filing }, done: filing && `${filing.with} ${filing.on}` },
    { key: 'publish', name: '公布', word: '向社会公布', initial: { text: notice?.text ?? '' }, done: notice?.on },
  ]
})
</script>

<template>
  <section v-if="steps.length || plan.guests.length" class="card plan" aria-label="批准、备案、公布和外地人员">
    <span v-for="{ key, name, word, initial, done } in steps" :key="key">
      <b :class="{ open: !done }">{{ done ? '已' : '未' }}{{ name }}</b> {{ plainText(done ?? '') }}
      <button v-if="isOffered(key)" type="button" class="as-link" :aria-label="done ? `更正${name}` : word" @click="$emit('act', key, initial)">
        {{ done ? '更正' : word }}
      </button>
    </span>
    <b v-if="plan.approval && (from < plan.approval.from || until > plan.approval.until)" class="open">
      批准的期间为 {{ dayText(plan.approval.from) }} 至 {{ dayText(plan.approval.until) }}，超出的部分须重新报批
    </b>
    <span v-if="plan.needsApproval" class="hint">{{ from.slice(0, 4) }}年本局自定的专项检查共 {{ plan.ofYear }} 次</span>
    <span v-for="one in plan.guests" :key="one.personId">
      <b>外地人员</b> {{ plainText(`${one.unit} ${one.name}（${one.group ?? '全部点位'}）`) }}
      <button v-if="isOffered('endGuest')" type="button" class="as-link" @click="$emit('act', 'endGuest', { personId: one.personId })">取消邀请</button>
    </span>
  </section>
</template>

<style scoped>
.plan { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-6); margin-bottom: var(--gap-3); padding: var(--gap-2) var(--gap-4); }
.plan > span { overflow-wrap: anywhere; } .open { color: var(--near-text); }
</style>
