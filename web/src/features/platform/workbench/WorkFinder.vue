<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Box } from '@/features/platform/inbox/boxes'
import { useSession } from '@/frame/session'
import BulkBar from '@/ui/bulk/BulkBar.vue'
import { useBulkAction } from '@/ui/bulk/useBulkAction'
import { useLoad } from '@/ui/useLoad'
import { remind } from './remind'
import { allStepsOf, pickedOf, single, type Item } from './rows'
import WorkRow from './WorkRow.vue'

/** A box with one row for each matter, to be searched by words and kind. The rows of open work can be ticked and handled together. */
const props = defineProps<{ box: Box, items: readonly Item[], words: string }>()
const kind = defineModel<string>('kind', { required: true })
const emit = defineEmits<{ done: [] }>()
const text = ref(props.words)
const kinds = useLoad(async () => (props.box.key === 'team' ? [] : get('/api/inbox/kinds', { box: props.box.key })))
const bulk = useBulkAction({ done: () => emit('done') })
const textOf = (item: Item) => allStepsOf([item]).map(one => [one.kind, one.title, one.matter, one.step, one.from, one.tag].join(' ')).join(' ')
const found = computed(() => props.items.filter(item => text.value.split(/\s+/).every(word => textOf(item).includes(word))))
const mayRemind = useSession().may('readCases')
const isWaiting = computed(() => props.box.key === 'waiting' && mayRemind)
const canTick = (item: Item) => (props.box.calls || isWaiting.value) && Boolean(item.type)
const tickable = computed(() => found.value.filter(canTick))
const tickedIds = computed(() => props.items.map(item => item.id).filter(id => bulk.has(id)))
</script>

<template>
  <div class="tools" @keydown.stop>
    <el-checkbox v-if="tickable.length" :model-value="tickable.every(item => bulk.has(item.id))" label="全选"
      @change="on => bulk.tick(tickable.map(pickedOf), Boolean(on))" />
    <el-input v-model="text" clearable aria-label="查找待办" placeholder="企业、编号或事项" />
    <el-select v-if="kinds.data.value?.length" v-model="kind" clearable value-on-clear="" aria-label="类别" placeholder="全部类别">
      <el-option v-for="one in kinds.data.value" :key="one.kind" :value="one.kind" :label="`${one.kind} ${one.count}`" />
    </el-select>
    <span class="hint" role="status">找到 {{ found.length }} 件</span>
    <el-button v-if="isWaiting" type="primary" :disabled="!tickedIds.length" @click="remind(tickedIds)">提醒办理人</el-button>
  </div>
  <ul>
    <WorkRow v-for="item in found" :key="item.kind + item.id" :row="single(item)" :shows="box.shows">
      <el-checkbox v-if="canTick(item)" :model-value="bulk.has(item.id)" :aria-label="`选择${item.title}`"
        @change="on => bulk.tick([pickedOf(item)], Boolean(on))" />
    </WorkRow>
  </ul>
  <BulkBar v-if="!isWaiting" :many="bulk" class="bar" />
</template>

<style scoped>
.tools { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 12px; padding: 8px 14px; border-top: 1px solid var(--line); background: var(--page); }
.el-input { width: 260px; } .el-select { width: 180px; }
.bar { position: sticky; bottom: 0; z-index: 2; }
ul { margin: 0; padding: 0; list-style: none; }
</style>
