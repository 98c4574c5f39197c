<script setup lang="ts">
import { computed } from 'vue'
import { tabs } from '../router'
import Strip from '../sending/Strip.vue'
import CallBar from '../site/CallBar.vue'
import { reportsOnly, stage } from '../vault/vault'
import Icon from './Icon.vue'

/** The layout of a page: the status strip, a title with a back link, and at the bottom the action buttons or, without a back link, the tabs. */
defineProps<{ title?: string, back?: string, white?: boolean }>()
const shownTabs = computed(() => tabs.filter(tab => !tab.of || tab.of === (stage.value !== 'open' ? 'leader' : reportsOnly.value ? 'reporter' : 'officer')))

// The second tap of a double one would press whatever the next page has in the same place.
function dropSecondTap(event: MouseEvent) {
  if (event.detail < 2 || !(event.target as Element).closest('.filled, a, label')) return
  event.preventDefault()
  event.stopPropagation()
}
</script>

<template>
  <div class="screen" :class="{ white }">
    <header class="unprinted">
      <Strip />
      <CallBar />
      <div v-if="title" class="title">
        <RouterLink v-if="back" :to="back" class="plain back" aria-label="返回"><Icon name="back" :size="26" /></RouterLink>
        <h1>{{ title }}</h1>
        <slot name="aside" />
      </div>
      <slot name="below" />
    </header>
    <main><slot /></main>
    <footer class="unprinted">
      <div v-if="$slots.actions" class="actions" @click.capture="dropSecondTap"><slot name="actions" /></div>
      <nav v-if="!back" aria-label="主菜单">
        <RouterLink v-for="tab in shownTabs" :key="tab.path" :to="tab.path"><Icon :name="tab.icon" />{{ tab.word }}</RouterLink>
      </nav>
    </footer>
  </div>
</template>

<style scoped>
.screen { display: flex; flex-direction: column; max-width: 640px; min-height: 100vh; min-height: 100dvh; margin: 0 auto; }
.white { background: var(--surface); }
header, footer { position: sticky; z-index: 5; background: var(--surface); }
header { top: 0; }
footer { bottom: 0; padding-bottom: env(safe-area-inset-bottom); }
main { flex: 1; }
.title { display: flex; align-items: center; min-height: 56px; padding: 0 12px 0 16px; border-bottom: 1px solid var(--line); }
.back { margin-left: -12px; color: var(--ink); }
h1 { flex: 1; overflow: hidden; font-size: 19px; text-overflow: ellipsis; white-space: nowrap; }
.actions { display: flex; flex-wrap: wrap; gap: 10px; padding: 12px 16px; border-top: 1px solid var(--line); }
.actions > :deep(.button) { flex: 1 1 0; min-height: 60px; white-space: nowrap; }
.actions > :deep(.filled) { flex-grow: 1.8; }
.actions > :deep(p) { flex: 0 0 100%; }
nav { display: flex; border-top: 1px solid var(--line); }
nav a { display: grid; flex: 1; justify-items: center; margin-top: -1px; padding: 8px 0 4px; border-top: 3px solid transparent; color: var(--ink-2);
  font-size: 16px; }
nav [aria-current] { border-color: var(--accent); color: var(--accent); font-weight: 700; }
@media print { .screen { display: block; max-width: none; min-height: 0; } }
</style>
