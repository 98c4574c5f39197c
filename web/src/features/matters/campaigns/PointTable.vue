<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { downloadList } from '@/api/client'
import { words } from '@/api/words'
import RequestButton from '@/ui/RequestButton.vue'
import BulkBar from '@/ui/bulk/BulkBar.vue'
import { useBulkAction } from '@/ui/bulk/useBulkAction'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { plainText } from '@/ui/format'
import { marks, narrowed, type Board, type Campaign, type Mark, type Narrowing, type Spot } from './board'
import PointActs from './PointActs.vue'

/** The points of a campaign, filtered by the selection on the map and in the table of groups. */
const props = defineProps<{ board: Board, campaign: Campaign, withheld: boolean }>()
const narrowing = defineModel<Narrowing>('by', { required: true })
const emit = defineEmits<{ done: [] }>()
const SIZE = 50
const isPhone = matchMedia('(max-width: 700px)').matches
const many = useBulkAction({ done: () => emit('done') })
const searchText = ref('')
const page = ref(1)
watch([narrowing, searchText], () => { page.value = 1 })
const matches = computed(() => narrowed(props.board, narrowing.value).filter(spot => spot.point.name.includes(searchText.value.trim())))
const rows = computed(() => matches.value.slice((page.value - 1) * SIZE, page.value * SIZE))
const siteOf = (id?: string | null) => props.board.sites.find(site => site.id === id)?.name
const filterText = computed(() =>
  [siteOf(narrowing.value.site), narrowing.value.group === '' ? '未分组' : narrowing.value.group, narrowing.value.day].filter(Boolean).join(' · '))
const toBulkItems = (spots: Spot[]) => spots.map(({ point }) => ({ id: point.id, name: point.name }))
const stage = computed(() =>
  ({ running: props.campaign.state === 'running', ended: props.campaign.state === 'ended', survey: props.campaign.kind === 'survey' }))
const whereabouts = ({ point, siteId, metres, pledgedOn }: Spot) =>
  [siteId ? `距${siteOf(siteId)} ${metres} 米` : point.near && `${point.near}周边`, point.group, pledgedOn && '已承诺停工'].filter(Boolean).join(' · ')
</script>

<template>
  <section class="panel">
    <header>
      <h2>点位 {{ matches.length }}</h2>
      <el-tag v-if="filterText" closable @close="narrowing = { mark: narrowing.mark }">{{ plainText(filterText) }}</el-tag>
      <el-radio-group aria-label="点位的结果" :model-value="narrowing.mark ?? ''" size="small"
        @update:model-value="mark => { narrowing = { ...narrowing, mark: (mark || undefined) as Mark | undefined } }">
        <el-radio-button value="">全部</el-radio-button>
        <el-radio-button v-for="(one, key) in marks" :key="key" :value="key">{{ one.word }}</el-radio-button>
      </el-radio-group>
      <el-input v-model="searchText" size="small" clearable placeholder="点位名称" aria-label="点位名称" class="find more" />
      <el-button size="small" @click="perform(() => downloadList('/api/campaign-points', { campaignId: campaign.id, format: 'xlsx' }))">导出全部</el-button>
      <RequestButton v-if="!stage.ended" :path="`/api/campaigns/${campaign.id}/points`" word="添加点位" permission="dispatchTasks" size="small"
        :initial="() => (campaign.groups.length === 1 ? { group: campaign.groups[0]!.name } : {})" @done="emit('done')" />
    </header>
    <p v-if="withheld" class="hint none">部分点位未列出：待查点位仅对负责人和行动启动后登记结果的人员开放；已派发检查的点位，到达现场前仅对承办人和负责人开放。</p>
    <el-table v-if="rows.length" :data="rows" size="small" :row-key="(spot: Spot) => spot.point.id">
      <el-table-column v-if="!isPhone" width="42">
        <template #header>
          <el-checkbox :model-value="rows.every(spot => many.has(spot.point.id))" aria-label="选择本页" @change="on => many.tick(toBulkItems(rows), Boolean(on))" />
        </template>
        <template #default="{ row, $index }">
          <el-checkbox v-if="$index >= 0" :model-value="many.has(row.point.id)" :aria-label="`选择${row.point.name}`"
            @change="on => many.tick(toBulkItems([row as Spot]), Boolean(on))" />
        </template>
      </el-table-column>
      <TableColumn v-slot="{ row }" :of="rows" label="点位" min-width="260">
        <RouterLink v-if="row.point.enterpriseId" :to="`/sources/${row.point.enterpriseId}`">{{ plainText(row.point.name) }}</RouterLink>
        <span v-else>{{ plainText(row.point.name) }}</span>
        <span class="hint where">{{ plainText(whereabouts(row)) }}</span>
        <PointActs v-if="isPhone" :point="row.point" v-bind="stage" @done="emit('done')" />
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="结果" width="110"><StateTag v-bind="words.PointState[row.point.state]" /></TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="情况" min-width="200">{{ plainText(row.point.note ?? '') || '未登记' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="rows" label="检查人" width="90">{{ row.point.visitedBy ?? '无' }}</TableColumn>
      <TableColumn v-if="!isPhone" v-slot="{ row }" :of="rows" label="办理" width="280">
        <PointActs :point="row.point" v-bind="stage" @done="emit('done')" />
      </TableColumn>
    </el-table>
    <p v-else-if="!withheld" class="hint none">{{ board.spots.length ? '暂无符合条件的点位。' : '暂无点位：按标签添加企业，粘贴地点，或查找地点周边的单位。' }}</p>
    <el-pagination v-if="matches.length > SIZE" v-model:current-page="page" layout="total, prev, pager, next" :total="matches.length" :page-size="SIZE" />
    <BulkBar :many="many" />
  </section>
</template>

<style scoped>
.find { width: 150px; } .none { margin: 0; padding: var(--gap-4); } .where { margin-left: var(--gap-2); }
</style>
