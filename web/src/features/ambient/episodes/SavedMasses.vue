<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { numberText, plainText } from '@/ui/format'

type Plant = Schemas['ShowEffectPlant']

/** By pollutant: the planned reduction, and the measured stack emissions compared with their usual level. */
defineProps<{ pollutants: readonly Schemas['ShowEffectPollutant'][] }>()

const sum = (plants: readonly Plant[], key: 'usual' | 'emitted') => plants.reduce((all, plant) => all + plant[key], 0)
const kg = (value: number) => `${numberText(value, 1)}千克`
const width = (plants: readonly Plant[], key: 'usual' | 'emitted') => `${100 * sum(plants, key) / Math.max(sum(plants, 'usual'), sum(plants, 'emitted'), 1)}%`
function describeChange(plants: readonly Plant[]) {
  const saved = sum(plants, 'usual') - sum(plants, 'emitted')
  return `实测${saved < 0 ? '多' : '少'}排 ${kg(Math.abs(saved))}`
}
</script>

<template>
  <div class="masses">
    <section v-for="{ name, planned, plants } in pollutants" :key="name">
      <h3>{{ name }}</h3>
      <p>{{ planned === null ? '清单未填写排放量' : `按清单应减 ${kg(planned)}` }}</p>
      <template v-if="plants.length > 0">
        <p><b>{{ describeChange(plants) }}</b></p>
        <p class="hint">照常生产 {{ kg(sum(plants, 'usual')) }}</p><i :style="{ width: width(plants, 'usual') }" />
        <p class="hint">实际排放 {{ kg(sum(plants, 'emitted')) }}</p><i class="emitted" :style="{ width: width(plants, 'emitted') }" />
        <details>
          <summary>{{ plants.length }}家企业</summary>
          <p v-for="plant in plants" :key="plant.enterpriseId" class="hint">
            <RouterLink :to="`/sources/${plant.enterpriseId}`">{{ plainText(plant.enterpriseName) }}</RouterLink>
            照常{{ kg(plant.usual) }}，实际{{ kg(plant.emitted) }}
          </p>
        </details>
      </template>
      <p v-else class="hint">暂无可比的在线监测数据</p>
    </section>
  </div>
</template>

<style scoped>
.masses { display: grid; grid-template-columns: repeat(auto-fit, minmax(190px, 1fr)); gap: var(--gap-3); font-size: var(--text-table); }
section { padding: var(--gap-3); border-radius: var(--radius); background: var(--page); }
i { display: block; height: 8px; margin-bottom: var(--gap-1); background: var(--paused); } .emitted { background: var(--accent); }
summary { color: var(--accent); }
</style>
