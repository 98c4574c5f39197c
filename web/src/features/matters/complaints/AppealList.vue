<script setup lang="ts">
import type { Answer } from '@/api/served'
import { words } from '@/api/words'
import { dayText, plainText } from '@/ui/format'

/** 复查 and 复核 of a reply, shown alike to the office and to the complainant. */
defineProps<{ appeals: Answer<'/api/public/complaints/{code}'>['appeals'] }>()
</script>

<template>
  <section v-for="one in appeals" :key="one.stage">
    <h3>{{ words.AppealStage[one.stage].word }}{{ one.result ? `：${words.AppealResult[one.result].word}` : '中' }}</h3>
    <p class="hint">
      {{ dayText(one.askedOn) }}向{{ plainText(one.body) }}提出{{ !one.toldOn && one.answerBy ? `，${dayText(one.answerBy)}前答复` : '' }}
    </p>
    <p v-if="one.opinion" class="said written">{{ plainText(one.opinion) }}</p>
  </section>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 4px; font-size: 1.07em; }
</style>
