<script setup lang="ts">
import { ref } from 'vue'
import Screen from '../ui/Screen.vue'
import Exceedance from './calculators/Exceedance.vue'
import Noise from './calculators/Noise.vue'
import Oxygen from './calculators/Oxygen.vue'
import SampleCount from './calculators/SampleCount.vue'
import Workdays from './calculators/Workdays.vue'
import { handbook } from './handbook'
import NoHandbook from './NoHandbook.vue'

const calculators = { 超标倍数: Exceedance, 氧含量折算: Oxygen, 厂界噪声: Noise, 采样数量: SampleCount, 工作日: Workdays }
const chosenName = ref<keyof typeof calculators>('超标倍数')
</script>

<template>
  <Screen title="计算器" back="/law">
    <NoHandbook v-if="!handbook" />
    <div v-else class="pad">
      <div class="chips which">
        <button v-for="(_, name) in calculators" :key="name" type="button" class="chip" :aria-pressed="name === chosenName" @click="chosenName = name">
          {{ name }}
        </button>
      </div>
      <KeepAlive><component :is="calculators[chosenName]" :handbook="handbook" /></KeepAlive>
    </div>
  </Screen>
</template>

<style scoped>
.which { padding-bottom: 14px; border-bottom: 1px solid var(--line); }
</style>
