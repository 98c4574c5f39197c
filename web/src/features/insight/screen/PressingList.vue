<script setup lang="ts">
import { inject } from 'vue'
import { shortName } from '@/features/monitoring/latest/latest'
import { plainText } from '@/ui/format'
import ScreenCurve from './ScreenCurve.vue'
import { attentionText, viewKey, type Numbered, type Outlets } from './screen'

/** The matters that need a person's attention, numbered as on the map. */
const props = defineProps<{ matters: readonly Numbered[], curves?: Outlets['curves'] }>()
const emit = defineEmits<{ drill: [id: string] }>()
const { now } = inject(viewKey)!
const curvesOf = (matter: Numbered) => props.curves?.filter(one => one.outletId === matter.outletId) ?? []
</script>

<template>
  <ol>
    <li v-for="one in matters" :key="one.id" :class="{ fresh: one.fresh }">
      <button type="button" class="plain" @click="emit('drill', one.id)">
        <span class="ordinal" :class="one.attention"><b>{{ one.number }}</b></span>
        <span class="words">
          <b class="cut name">{{ plainText(shortName(one.target)) }}</b>
          <span class="cut quiet">{{ plainText(one.what) }}</span>
          <b class="cut word" :class="one.attention">{{ plainText(attentionText(one, now)) }}</b>
        </span>
        <template v-for="curve in curvesOf(one)" :key="curve.outletId">
          <span class="quiet">{{ curve.factor }}</span>
          <ScreenCurve :values="curve.values" :limit="curve.now?.limit" :lower="curve.now?.lower" :width="460" :height="104" />
        </template>
      </button>
    </li>
  </ol>
</template>

<style scoped>
ol { margin: 12px 0 0; padding: 0; list-style: none; }
li { border-top: 1px solid var(--line); }
li:hover, .fresh { background: var(--land); }
li > button.plain { display: flex; align-items: center; gap: 18px; width: 100%; padding: 12px 0; }
.ordinal {
  flex: none; align-self: flex-start; width: 50px; border-radius: 50%; background: currentcolor; font-size: 30px; line-height: 50px; text-align: center;
}
.ordinal b { color: var(--page); }
.words { flex: 1; min-width: 0; }
.name { font-size: 30px; }
.word { font-size: 32px; }
</style>
