<script setup lang="ts">
import { CircleClose, DocumentRemove, Lock, Search } from '@element-plus/icons-vue'
import { computed, type Component } from 'vue'
import CodeLink from './CodeLink.vue'

/** Shown in place of a page's content: what happened, why, and what to do next. */
const props = defineProps<{
  kind: 'empty' | 'nothing-found' | 'error' | 'no-right' | 'not-found'
  title: string
  detail?: string
  code?: string
}>()

const icons: Record<typeof props.kind, Component> = {
  'empty': DocumentRemove, 'nothing-found': Search, 'error': CircleClose, 'no-right': Lock, 'not-found': Search,
}
const icon = computed(() => icons[props.kind])
</script>

<template>
  <div class="state-box" :class="kind" :role="kind === 'error' ? 'alert' : 'status'">
    <el-icon :size="34" class="icon"><component :is="icon" /></el-icon>
    <p class="title">{{ title }}</p>
    <p v-if="detail" class="detail">{{ detail }}</p>
    <div v-if="$slots.default" class="next"><slot /></div>
    <p v-if="code"><CodeLink :code="code" /></p>
  </div>
</template>

<style scoped>
.state-box { display: flex; flex-direction: column; align-items: center; gap: var(--gap-2); padding: 48px var(--gap-4); text-align: center; }
.icon { color: var(--ink-3); }
.error .icon { color: var(--overdue); }
.title { font-size: 16px; font-weight: 600; }
.detail { max-width: 46em; color: var(--ink-2); }
.next { display: flex; gap: var(--gap-2); margin-top: var(--gap-2); }
</style>
