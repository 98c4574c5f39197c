<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { call, getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import PhoneNumber from '@/ui/PhoneNumber.vue'
import { perform } from '@/ui/feedback'
import { isoText, plainText } from '@/ui/format'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import GridBorder from './GridBorder.vue'
import GridForm from './GridForm.vue'
import GridWalks from './GridWalks.vue'

type Row = RowOf<'/api/grids'>
const [session, router, divisions] = [useSession(), useRouter(), useDivisions()]
const isEditOpen = ref(false)
const isEntryOpen = ref(false)
const isBorderOpen = ref(false)
const chosenGrid = shallowRef<Row>()
function edit(row?: Row) { [chosenGrid.value, isEditOpen.value] = [row, true] }
function editBorder(row: Row) { [chosenGrid.value, isBorderOpen.value] = [row, true] }
function enterPastPatrol(row: Row) { [chosenGrid.value, isEntryOpen.value] = [row, true] }
const openPatrol = (round: { id: string }) => router.push(`/grids/patrols/${round.id}`)
async function startPatrol(row: Row) {
  const round = row.underWay ? { id: row.underWay } : await perform(() => call('POST', `/api/grids/${row.id}/patrols/start`))
  if (round) await openPatrol(round)
}

const grids = useFollowingLoad(() => getAll('/api/grids', divisions.scope))
useLive('grids', () => void grids.reload())
const late = computed(() => grids.data.value?.filter(grid => grid.late).map(grid => plainText(grid.name)))
</script>

<template>
  <ListPage name="grids" path="/api/grids" search-for="网格、网格长、网格员" :row-title="row => row.name"
    :lead="() => late && (late.length ? `${late.length} 个网格逾期未巡查。请督促${late.slice(0, 5).join('、')}${late.length > 5 ? '等' : ''}开展巡查。` : '各网格均已按时巡查。')"
    :shows="['name', 'late', 'lastAt', 'keeper', 'walks', 'coverage', 'minutes', 'problems', 'workers', 'parent']"
    :empty="{ title: '暂无网格', detail: '由监管科室或监控中心岗位按市、县、乡镇划定网格，登记网格长和网格员；巡查发现的问题登记为线索，检查和处罚由执法人员办理。' }">
    <template #actions>
      <el-button v-if="session.may('registerClues')" @click="router.push({ path: '/clues/new', query: { from: 'grid' } })">上报问题</el-button>
      <el-button v-if="session.may('editSources')" type="primary" @click="edit()">划定网格</el-button>
    </template>
    <template #row-actions="{ row }">
      <el-button v-if="session.may('registerClues')" type="primary" plain size="small"
        @click.stop="startPatrol(row)">{{ row.underWay ? '继续巡查' : '巡查' }}</el-button>
      <el-button v-if="session.may('editSources')" text size="small" @click.stop="edit(row)">修改</el-button>
    </template>
    <template #drawer="{ row }">
      <p>
        <el-button v-if="session.may('registerClues')" size="small" @click="enterPastPatrol(row)">补登巡查</el-button>
        <el-button v-if="session.may('editSources')" size="small" @click="editBorder(row)">划定边界</el-button>
      </p>
      <p>
        网格长 {{ plainText(row.keeper) }}
        <PhoneNumber :phone="row.phone" :show="async reason => (await call('POST', `/api/grids/${row.id}/contact`, { reason })).phone" />
      </p>
      <p class="hint">巡查覆盖率：近 30 天中，距上次巡查不超过 {{ row.everyDays }} 天的天数占比。</p>
      <GridWalks :id="row.id" />
    </template>
    <template #foot>
      <GridForm v-model:open="isEditOpen" :grid="chosenGrid" />
      <GridBorder v-if="chosenGrid" :key="chosenGrid.id" v-model:open="isBorderOpen" :grid="chosenGrid" />
      <RequestForm v-model:open="isEntryOpen" :path="`/api/grids/${chosenGrid?.id ?? ''}/patrols`" :title="`补登巡查${chosenGrid?.name ?? ''}`" verb="登记"
        next="登记后可上报发现的问题。" :initial="{ at: isoText() }" @done="round => openPatrol(round as { id: string })" />
    </template>
  </ListPage>
</template>
