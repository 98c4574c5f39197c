<script setup lang="ts">
import { reactive } from 'vue'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import { stopOnlyExceedances, whoOf, type Step } from './guide'
import { useOwnWork } from './useOwnWork'

/** The setup steps, each with its status, its gaps and the person responsible. */
defineProps<{ steps: readonly Step[] }>()
const { otherPost, go } = useOwnWork()
const mostLacks = 2
const expandedSteps = reactive(new Set<Step['step']>())
const toneOf = (step: Step) => words.OpeningState[step.state].tone ?? 'plain'
const readyPercent = (step: Step) => `${step.of ? Math.round(100 * step.ready / step.of) : 0}%`
</script>

<template>
  <table class="steps">
    <thead>
      <tr>
        <th scope="col">步骤</th><th scope="col">状态</th><th scope="col">当前情况</th><th scope="col">已齐</th><th scope="col">办理人</th>
        <th scope="col" class="no-print"><span class="only-read">去办理</span></th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(step, at) in steps" :key="step.step" :class="toneOf(step)">
        <th scope="row"><i aria-hidden="true">{{ at + 1 }}</i>{{ words.OpeningStep[step.step].word }}</th>
        <td class="state">{{ stopOnlyExceedances(step.lacks.filter(lack => lack.stops)) ? '影响超标案件' : words.OpeningState[step.state].word }}</td>
        <td>
          <template v-for="lack in expandedSteps.has(step.step) ? step.lacks : step.lacks.slice(0, mostLacks)" :key="lack.title">
            <RouterLink v-if="lack.mine" :to="lack.path" class="lack" :title="lack.detail">{{ plainText(lack.title) }}</RouterLink>
            <a v-else-if="otherPost(lack)" :href="lack.path" class="lack" :title="lack.detail" @click.prevent="go(lack)">{{ plainText(lack.title) }}</a>
            <span v-else class="lack" :title="`${lack.detail}（${whoOf(lack)}）`">{{ plainText(lack.title) }}</span>
          </template>
          <button v-if="step.lacks.length > mostLacks && !expandedSteps.has(step.step)" type="button" class="as-link rest"
            @click="expandedSteps.add(step.step)">
            另有 {{ step.lacks.length - mostLacks }} 项
          </button>
          <span class="summary">{{ plainText(step.summary) }}</span>
        </td>
        <td class="count">
          <span class="bar" :class="{ empty: !step.ready }" aria-hidden="true"><span :style="{ width: readyPercent(step) }" /></span>
          {{ step.of ? `${step.ready}/${step.of} ${step.unit}` : '暂无' }}
        </td>
        <td class="who">{{ whoOf(step) }}</td>
        <td class="go no-print">
          <RouterLink v-if="step.mine" :to="step.path" :aria-label="`办理${words.OpeningStep[step.step].word}`">
            {{ step.state === 'done' ? '查看' : '去办理' }} ›
          </RouterLink>
          <a v-else-if="otherPost(step)" :href="step.path" :aria-label="`办理${words.OpeningStep[step.step].word}`" :title="`切换到${otherPost(step)!.title}`"
            @click.prevent="go(step)">去办理 ›</a>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.steps { width: 100%; font-size: 13px; }
th, td { padding: 10px 6px; border-top: 1px solid var(--line); text-align: left; }
thead th { padding: 6px; background: #f0f4f2; color: var(--ink-2); }
tr > :first-child { padding-left: var(--gap-4); } tr > :last-child { padding-right: var(--gap-4); }
tbody th { font-size: 14px; white-space: nowrap; }
i { display: inline-block; width: 22px; height: 22px; margin-right: var(--gap-2); border: 1px solid var(--paused); border-radius: 50%; color: var(--ink-2);
  font-size: 13px; font-style: normal; line-height: 20px; text-align: center; }
.good i { border-color: var(--in-time-text); background: var(--in-time-text); color: #fff; }
.bad i { border-color: var(--overdue); background: var(--overdue); color: #fff; }
.near i { border-color: var(--near); background: #fdf6e3; color: var(--near-text); }
.state { color: var(--ink-2); font-weight: 600; white-space: nowrap; }
.good .state { color: var(--in-time-text); } .bad .state { color: var(--overdue-text); } .near .state { color: var(--near-text); }
.lack { color: var(--ink); font-weight: 600; } a.lack { text-decoration: underline dotted; text-underline-offset: 3px; }
.lack + .lack::before, .lack + .summary:not(:empty)::before { content: '；'; }
.rest { margin: 0 var(--gap-2); }
.summary, .who, .count { color: var(--ink-2); } .count, .go { white-space: nowrap; } .who { min-width: 5em; }
.bar { display: inline-block; overflow: hidden; width: 56px; height: 9px; margin-right: 4px; border-radius: 2px; background: var(--line); }
.bad .bar:not(.empty) { background: var(--overdue); } .near .bar:not(.empty) { background: var(--near); }
.bar > span { display: block; height: 100%; background: #5f988a; }
</style>
