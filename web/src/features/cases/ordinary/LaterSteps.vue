<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { plainText } from '@/ui/format'

/** What the steps up to the decision will demand, and whether the law or the bureau demands it. */
defineProps<{ steps: readonly Schemas['LaterStep'][] }>()
const canFix = useSession().may('managePeople')
</script>

<template>
  <section v-if="steps.length" class="card demands" aria-label="后续程序的要求">
    <h2 class="inset">后续程序的要求 <small>可提前准备</small></h2>
    <div v-for="one in steps" :key="one.title" :class="{ lacks: one.lacks }">
      <h3>{{ one.title }}<small :title="one.basis ?? undefined">{{ !one.basis ? '提醒' : one.basis === '本局规定' ? one.basis : '法定' }}</small></h3>
      <p class="muted">{{ plainText(one.says) }} <RouterLink v-if="one.path && canFix" :to="one.path">去补全 ›</RouterLink></p>
    </div>
  </section>
</template>

<style scoped>
.demands { padding: 0; font-size: 13px; }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
div { padding: 6px var(--gap-4); border-top: 1px solid var(--line); }
h3 { display: flex; justify-content: space-between; gap: var(--gap-2); font-size: 13px; } h3 small { flex: none; }
.lacks { box-shadow: inset 3px 0 var(--near); background: #fffaeb; } .lacks h3 { color: var(--near-text); }
</style>
