<script setup lang="ts" generic="T">
import { computed, inject } from 'vue'
import { DAY, dayText, toMillis } from '@/ui/format'
import { clockText, isOld, viewKey } from './screen'
import { isStale, type Feed } from './useFeed'

/** A block with the time of its query. If the query failed, or the query or its hourly values are old, the block turns grey and shows when the data stopped. */
const props = defineProps<{
  title: string
  feed: Feed<T>
  /** Further feeds whose data the block shows. */
  also?: Feed[]
  /** End of the newest hour. */
  until?: string | null
}>()
defineSlots<{ default: (props: { data: T }) => unknown }>()
const { now, ahead } = inject(viewKey)!

const feeds = computed(() => [props.feed, ...props.also ?? []])
const queriedAt = computed(() => Math.min(...feeds.value.map(one => one.at ?? NaN)) + ahead.value)
const stoppedAt = computed(() => {
  if (feeds.value.some(one => isStale(one, now.value - ahead.value))) return queriedAt.value
  return props.until && isOld(props.until, now.value) ? toMillis(props.until) : undefined
})
const stamp = computed(() => {
  const at = stoppedAt.value
  if (at !== undefined) return Number.isNaN(at) ? '获取失败' : `停在 ${now.value - at > DAY ? dayText(at) : clockText(at)}`
  if (Number.isNaN(queriedAt.value)) return '正在查询'
  return `${props.until ? `至 ${Number(clockText(props.until).slice(0, 2))} 时 · ` : ''}${clockText(queriedAt.value)}`
})
</script>

<template>
  <section class="block" :aria-label="title">
    <header>
      <h2>{{ title }}</h2>
      <span :class="stoppedAt === undefined ? 'quiet' : 'near'" :title="feed.problem?.message ?? '查询时间'">{{ stamp }}</span>
    </header>
    <div class="body" :class="{ stale: stoppedAt !== undefined }">
      <slot v-if="feed.data !== undefined" :data="feed.data" />
      <p v-else class="quiet">{{ feed.problem?.title }}</p>
    </div>
  </section>
</template>

<style scoped>
.block { display: flex; flex-direction: column; min-width: 0; min-height: 0; }
header { display: flex; align-items: baseline; justify-content: space-between; gap: 4px; white-space: nowrap; }
.body { display: flex; flex: 1; flex-direction: column; min-height: 0; }
</style>
