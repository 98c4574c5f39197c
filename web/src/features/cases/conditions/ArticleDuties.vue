<script setup lang="ts">
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import type { Article } from './duties'

/** One article: its text, and beside it each duty that it states. */
defineProps<{ article: Article }>()
const listPlainSteps = ({ steps }: Article['duties'][number]) => steps.filter(step => !step.conditions.length).map(step => step.word).join('、')
</script>

<template>
  <article>
    <div class="text muted">
      <h3>{{ article.label }}</h3>
      <p v-for="(paragraph, at) in article.paragraphs" :key="at">{{ paragraph }}</p>
    </div>
    <div>
      <div v-for="duty in article.duties" :key="duty.id" class="duty keep">
        <div><StateTag v-bind="words.StatutoryDutyClass[duty.class]" /></div>
        <div>
          <p v-if="article.duties.length > 1">“{{ duty.words }}”</p>
          <p v-if="duty.repeats.length" class="hint">与{{ duty.repeats.join('、') }}的要求相同。</p>
          <p v-if="duty.case" class="hint">针对的情形：{{ duty.case }}</p>
          <p v-if="duty.reason">{{ duty.reason }}</p>
          <p v-for="step in duty.steps.filter(each => each.conditions.length)" :key="step.word">
            <b>{{ step.word }}</b>的条件：{{ step.conditions.join('；') }}
          </p>
          <p v-if="listPlainSteps(duty)">有关步骤：<b>{{ listPlainSteps(duty) }}</b></p>
        </div>
        <div class="opinion hint">核对意见</div>
      </div>
      <p v-for="why in article.notBinding" :key="why" class="hint">{{ article.duties.length ? '其余内容' : '本条' }}对办案无要求：{{ why }}</p>
    </div>
  </article>
</template>

<style scoped>
article { display: grid; grid-template-columns: 2fr 3fr; gap: var(--gap-2) var(--gap-4); margin-top: var(--gap-3); padding-top: var(--gap-3); }
article { border-top: 1px solid var(--line); }
.duty { display: grid; grid-template-columns: 76px 1fr; gap: var(--gap-2); margin-bottom: var(--gap-3); }
.opinion { display: none; }
@media screen and (max-width: 760px) { article { grid-template-columns: 1fr; } }
@media print {
  article { grid-template-columns: 3fr 7fr; margin-top: var(--gap-2); padding-top: var(--gap-2); break-inside: avoid; }
  .duty { grid-template-columns: 76px 1fr 18%; margin-bottom: var(--gap-2); }
  .opinion { display: block; min-height: 44px; padding: 2px 4px; border: 1px solid var(--line); }
}
</style>
