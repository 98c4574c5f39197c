<script setup lang="ts">
import type { RouteLocationRaw } from 'vue-router'
import type { Schemas } from '@/api/served'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import PeerRadar from './PeerRadar.vue'
import { isCompared } from './portrait'

/** A summary card of one portrait's subject. With `beside`, the subject's radar shape is drawn over that of another subject. */
defineProps<{ card: Schemas['ListPortraitsCard'], to: RouteLocationRaw, beside?: (number | null)[] }>()
</script>

<template>
  <RouterLink :to="to" class="card sitter">
    <PeerRadar v-if="isCompared(card)" :percentiles="card.percentiles" :beside="beside" class="radar" />
    <span class="about">
      <b>{{ plainText(card.name) }}</b>
      <slot>
        <span class="hint">{{ card.about }}</span>
        <span class="tags">
          <StateTag v-for="tag in card.tags.slice(0, 3)" :key="tag.word" v-bind="tag" />
          <span v-if="!card.tags.length" class="hint">{{ card.partial ? '同类太少或数据不全，不作结论' : '暂无突出的方面' }}</span>
        </span>
      </slot>
    </span>
  </RouterLink>
</template>

<style scoped>
.sitter { display: flex; align-items: center; gap: var(--gap-3); padding: var(--gap-3); color: inherit; text-decoration: none; }
.sitter:hover { border-color: var(--accent); } .sitter:hover b { color: var(--accent); }
.sitter .radar { flex: none; width: 88px; }
.about { display: flex; flex-direction: column; gap: 2px; min-width: 0; }
.tags { display: flex; flex-wrap: wrap; gap: var(--gap-1); margin-top: 2px; }
</style>
