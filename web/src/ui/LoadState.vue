<script setup lang="ts" generic="T">
import { computed, provide } from 'vue'
import EmptyState from './EmptyState.vue'
import { renewing, type Load } from './useLoad'

/** Shows the state of a load: a skeleton while loading, the error, or the content with the data. */
const props = defineProps<{ load: Load<T>, rows?: number }>()

const data = computed(() => props.load.data.value)
const problem = computed(() => props.load.problem.value)
provide(renewing, () => props.load.loading.value)
defineSlots<{
  default(props: { data: T }): unknown
  /** An alternative action beside 重试. */
  way?(): unknown
}>()
</script>

<template>
  <EmptyState v-if="problem && data === undefined" :kind="problem.status === 404 ? 'not-found' : problem.status === 403 ? 'no-right' : 'error'"
    :title="problem.title" :detail="problem.detail" :code="problem.code">
    <el-button v-if="problem.status !== 404 && problem.status !== 403" @click="load.reload()">重试</el-button>
    <slot name="way" />
  </EmptyState>
  <el-skeleton v-else-if="data === undefined" :rows="rows ?? 6" animated class="bones" aria-label="正在加载" />
  <template v-else>
    <p v-if="problem" class="stale no-print box-caution gap-below" role="status">
      未能更新：{{ problem.title.replace(/。$/, '') }}，以下为更新前的数据。<button type="button" class="as-link" @click="load.reload()">重试</button>
    </p>
    <slot :data="data" />
  </template>
</template>

<style scoped>
.bones { padding: var(--gap-4); background: var(--surface); }
</style>
