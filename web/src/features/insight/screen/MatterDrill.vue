<script setup lang="ts">
import { inject } from 'vue'
import PairOffers from '@/features/matters/command/PairOffers.vue'
import { shortName } from '@/features/monitoring/latest/latest'
import { useSession } from '@/frame/session'
import { plainText, shortNumber, unitText } from '@/ui/format'
import ScreenCurve from './ScreenCurve.vue'
import { attentionText, viewKey, type Matter, type Outlets } from './screen'

/** One matter: its current and hourly values, who is handling it, and who could be sent. */
defineProps<{ matter: Matter, curve?: Outlets['curves'][number], width: number }>()
const emit = defineEmits<{ tried: [] }>()
const { now } = inject(viewKey)!
const session = useSession()
</script>

<template>
  <div class="drill">
    <RouterLink class="cut name" :to="matter.path" target="_blank">{{ plainText(shortName(matter.target)) }} ›</RouterLink>
    <p class="quiet" :class="curve ? 'cut' : 'what'">{{ plainText(matter.what) }}</p>
    <template v-if="curve">
      <p class="cut">
        <span v-if="curve.now?.value != null" class="value" :class="{ over: (curve.now.share ?? 0) > 1 }">{{ shortNumber(curve.now.value) }}</span>
        <span v-else class="value quiet">缺失</span>
        <span class="quiet">{{ curve.factor }} {{ curve.now?.word ?? unitText(curve.unit) }}</span>
      </p>
      <ScreenCurve :values="curve.values" :limit="curve.now?.limit" :lower="curve.now?.lower" :width="width" :height="104" />
      <p class="axis quiet"><span>24 小时前</span><span>最近</span></p>
    </template>
    <p class="cut word" :class="matter.attention">{{ plainText(attentionText(matter, now)) }}</p>
    <p v-if="matter.crew && matter.attention !== 'coming'" class="cut quiet">已派{{ plainText(matter.crew) }}</p>
    <template v-if="matter.sendable">
      <PairOffers v-if="session.may('dispatchTasks')" :key="matter.id" class="pairs" :errand="matter" @tried="emit('tried')" />
      <p v-else-if="session.post" class="quiet">由负责派发的人员派发。</p>
      <a v-else class="way" href="/sign-in?then=/screen">登录后派发</a>
    </template>
  </div>
</template>

<style scoped>
.drill { flex: 1; min-height: 0; margin-top: 12px; padding-top: 12px; border-top: 1px solid var(--line); overflow: hidden auto; }
.name { font-size: 34px; font-weight: 700; }
.what { max-height: 130px; overflow: hidden; overflow-wrap: anywhere; }
.value { margin-right: 14px; font-size: 60px; font-weight: 700; line-height: 1.15; }
.axis { display: flex; justify-content: space-between; padding-right: 64px; }
.word { margin: 6px 0; font-size: 34px; font-weight: 700; }
.pairs { font-size: 28px; }
</style>
