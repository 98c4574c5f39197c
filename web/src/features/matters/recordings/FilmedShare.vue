<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import FigureLink from '@/ui/FigureLink.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useFollowingLoad } from '@/ui/useLoad'

/** The share of sealed records that have body-camera video, by county. Each count links to its records. */
const props = defineProps<{ from?: string, to?: string }>()
const divisions = useDivisions()
const query = computed(() => ({ ...divisions.scope, from: props.from, to: props.to }))
const load = useFollowingLoad(() => get('/api/recordings/share', query.value))
const counts = ['sealed', 'filmed', 'explained', 'missing'] as const
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <el-table :data="data" size="small" max-height="300" class="share" aria-label="各区县执法记录仪使用率">
        <TableColumn v-slot="{ row }" :of="data" label="区县">{{ row.name }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="data" label="记录仪使用率" align="right">{{ row.percent === null ? '无数据' : `${row.percent}%` }}</TableColumn>
        <TableColumn v-for="count in counts" :key="count" v-slot="{ row }" :of="data" :label="`${data[0]![count].title}（份）`" align="right">
          <FigureLink :figure="row[count]" />
        </TableColumn>
      </el-table>
    </template>
  </LoadState>
</template>

<style scoped>
.share { margin-bottom: var(--gap-4); }
</style>
