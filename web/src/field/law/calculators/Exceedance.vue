<script setup lang="ts">
import { ref } from 'vue'
import type { Handbook } from '../handbook'
import { exceedance } from '../reckon'
import Reckoned from './Reckoned.vue'

defineProps<{ handbook: Handbook }>()
const [value, limit] = [ref(''), ref('')]
const isPh = ref(false)
const [low, high] = [ref(''), ref('')]
</script>

<template>
  <div class="chips">
    <button type="button" class="chip" :aria-pressed="!isPh" @click="isPh = false">浓度</button>
    <button type="button" class="chip" :aria-pressed="isPh" @click="isPh = true">pH</button>
  </div>
  <div class="pair">
    <label class="field">监测值<input v-model="value" inputmode="decimal"></label>
    <template v-if="isPh">
      <label class="field">下限<input v-model="low" inputmode="decimal"></label>
      <label class="field">上限<input v-model="high" inputmode="decimal"></label>
    </template>
    <label v-else class="field">限值，单位相同<input v-model="limit" inputmode="decimal"></label>
  </div>
  <Reckoned :sources="[handbook.multiple]"
    :reckoning="value && (isPh ? low && high : limit) ? exceedance(value, isPh ? `${low}-${high}` : limit, handbook.multiple.decimals) : undefined" />
</template>
