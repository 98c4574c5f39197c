<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ShownList } from './declared'
import { describeFilters } from './filterWords'
import OfferedFilters from './OfferedFilters.vue'
import type { Filter } from './useList'

/** The filters of a list: 我的, the search field, those that the server offers and those of the page. A list with few rows shows only the page's. */
const props = defineProps<{
  filter: Filter, offered: ShownList['filters'], behind: string[], searchFor: string, hasSteps: boolean, hasFew: boolean, canReset: boolean,
}>()
const emit = defineEmits<{ set: [key: string, value: string], submit: [], reset: [] }>()
const slots = defineSlots<{ default?: () => unknown, more?: () => unknown }>()

// More than two offered filters would not fit beside the tabs.
const foldsOffered = props.offered.length > 2
const hasMore = foldsOffered || slots.more !== undefined
const moreCount = computed(() => [...props.behind, ...foldsOffered ? props.offered.map(({ key }) => key) : []].filter(key => props.filter[key]).length)
const [form, showsMore] = [ref<HTMLElement>(), ref(false)]
const set = (key: string, value: string) => emit('set', key, value)
defineExpose({ describe: () => describeFilters(form.value!).map(words => (words === '我的' ? '待本人办理' : words)) })
</script>

<template>
  <form ref="form" class="filters" role="search" @submit.prevent="emit('submit')">
    <template v-if="!hasFew">
      <el-switch v-if="hasSteps" :model-value="filter.waitsForMe === 'true'" active-text="我的" aria-label="我的" title="仅显示待您办理的事项"
        @change="on => set('waitsForMe', on ? 'true' : '')" />
      <el-input :model-value="filter.q" clearable :placeholder="searchFor" :aria-label="`搜索：${searchFor}`" class="search"
        @update:model-value="text => set('q', text)" />
      <OfferedFilters v-if="!foldsOffered" :offered="offered" :filter="filter" @set="set" />
    </template>
    <slot />
    <el-button v-if="hasMore && !hasFew" :type="moreCount ? 'primary' : ''" plain :aria-expanded="showsMore" @click="showsMore = !showsMore">
      更多筛选{{ moreCount ? `（${moreCount}）` : '' }}
    </el-button>
    <el-button v-if="canReset" text @click="emit('reset')">重置</el-button>
    <div v-if="hasMore && (showsMore || moreCount)" v-show="showsMore" class="behind">
      <OfferedFilters v-if="foldsOffered" :offered="offered" :filter="filter" @set="set" />
      <slot name="more" />
    </div>
  </form>
</template>

<style scoped>
.filters { display: flex; flex: 1 1 auto; flex-wrap: wrap; gap: var(--gap-2); align-items: center; min-width: 0; padding: 5px 0; }
.filters:empty { display: none; }
.states + .filters, .states + .filters .behind { justify-content: flex-end; }
.search { flex: 1 1 200px; width: 200px; max-width: 256px; }
.behind { display: flex; flex-basis: 100%; flex-wrap: wrap; gap: var(--gap-2); }
.filters :deep(.el-select) { width: 132px; }
.filters :deep(.el-checkbox) { margin-right: var(--gap-2); }
</style>
