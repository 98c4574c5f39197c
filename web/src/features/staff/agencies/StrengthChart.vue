<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'

/** Compares the staff quota with actual staff, with a group of columns for each unit. A column links to the people that it counts. */
const props = defineProps<{ units: readonly { id: string, name: string, strength: Schemas['ReadAgenciesStrength'] }[] }>()
const series = [['established', '在编'], ['onPost', '在岗'], ['certified', '持证']] as const
const maxValue = computed(() =>
  Math.max(1, ...props.units.flatMap(({ strength }) => [strength.quota ?? 0, ...series.map(([key]) => strength[key].value ?? 0)])))
const heightStyle = (value: number | null) => ({ height: `${(value ?? 0) / maxValue.value * 120}px` })
</script>

<template>
  <figure>
    <figcaption class="in-row-wide small-text">
      <h2>编制与实有（人）</h2>
      <span><i class="quota" />编制</span><span v-for="[key, word] in series" :key="key"><i :class="key" />{{ word }}</span>
    </figcaption>
    <ul>
      <li v-for="{ id, name, strength } in units" :key="id">
        <div class="columns">
          <span :title="strength.quota === null ? '编制未登记' : '编制'">{{ strength.quota ?? '—' }}<i class="quota" :style="heightStyle(strength.quota)" /></span>
          <RouterLink v-for="[key, word] in series" :key="key" :to="strength[key].path" :aria-label="`${name}${word}${strength[key].value ?? '未登记'}`">
            {{ strength[key].value ?? '—' }}<i :class="key" :style="heightStyle(strength[key].value)" />
          </RouterLink>
        </div>
        {{ plainText(name) }}
      </li>
    </ul>
  </figure>
</template>

<style scoped>
h2 { margin: 0 auto 0 0; }
figcaption i { display: inline-block; width: 10px; height: 10px; margin-right: var(--gap-1); }
ul { display: grid; grid-template-columns: repeat(auto-fit, minmax(104px, 1fr)); row-gap: var(--gap-3); margin: var(--gap-2) 0 0; padding: 0; }
li { list-style: none; font-size: 13px; text-align: center; }
.columns { display: flex; align-items: flex-end; justify-content: center; height: 142px; margin-bottom: var(--gap-1); border-bottom: 1px solid var(--line); }
.columns > * { width: 24px; color: var(--ink-2); font-size: 12px; text-decoration: none; }
.columns i { display: block; margin: 0 2px; border-radius: 2px 2px 0 0; }
a:hover i { opacity: 0.75; }
.quota { background: var(--line); box-shadow: inset 0 0 0 1px var(--paused); }
.established { background: var(--series-1); }
.onPost { background: var(--series-2); }
.certified { background: var(--series-3); }
</style>
