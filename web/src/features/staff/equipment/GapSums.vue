<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { downloadList, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import EmptyState from '@/ui/EmptyState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { moneyText, numberText } from '@/ui/format'
import { shortKind } from './choices'
import GapBars from './GapBars.vue'

type Sum = Schemas['SumGapsSum']

const [session, divisions] = [useSession(), useDivisions()]
const load = useFollowingLoad(() => get('/api/equipment-gaps', { division: divisions.scope.division }))
useLive('equipment', () => void load.reload())

const linesRoute = (state: string, query = {}) => ({ path: '/equipment-gaps/lines', query: { state, ...query } })
const countText = (pieces: number | null) => (pieces === null ? '未知' : numberText(pieces))
/** A sum with unknown parts is a lower bound, and says so. */
const markLowerBound = (partial: number, text: string) => (partial && text !== '未知' ? `至少 ${text}` : text)
const figures: { label: string, state: string, text: (sum: Sum) => string }[] = [
  { label: '应配（件）', state: 'required', text: sum => markLowerBound(sum.unknown, countText(sum.need)) },
  { label: '缺口（件）', state: 'lacking', text: sum => markLowerBound(sum.unknown, countText(sum.gap)) },
  { label: '补齐经费', state: 'lacking', text: sum => markLowerBound(sum.unknown + sum.unpriced, sum.costFen === null ? '未知' : moneyText(sum.costFen, '万元')) },
  { label: '单价未知（件）', state: 'unpriced', text: sum => countText(sum.unpriced) },
  { label: '应配数未知（项）', state: 'unknown', text: sum => countText(sum.unknown) },
]
const largestGaps = (kinds: Schemas['SumGapsOfKind'][]) => kinds.filter(kind => kind.sum.gap).sort((a, b) => b.sum.gap! - a.sum.gap!).slice(0, 8)
  .map(({ code, name, sum }) => ({ name: shortKind(name), sum, to: linesRoute('required', { kind: code }) }))

const editedUnit = shallowRef<Schemas['SumGapsOfOrganisation']>()
const isEditOpen = ref(false)
const exportLines = () => perform(() => downloadList('/api/equipment-gaps/lines', { division: divisions.scope.division, format: 'xlsx' }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { all, organisations, kinds } }">
      <EmptyState v-if="!organisations.length" kind="empty" title="该地区暂无机构" detail="登记机构和人员后，在此按装备标准计算每个单位的缺口和经费。" />
      <div v-else class="in-column">
        <section class="card">
          <header>
            <PageTitle />
            <p class="hint">按执法装备标准化建设指导标准的标配装备、当前在岗人数和可用装备（在库或借出）计算；未登记的装备计为缺口。</p>
            <el-button class="no-print" @click="exportLines">导出对照表</el-button>
          </header>
          <div class="figures">
            <RouterLink v-for="{ label, state, text } in figures" :key="label"
              :to="linesRoute(state)"><span class="muted small-text">{{ label }}</span><b>{{ text(all) }}</b></RouterLink>
          </div>
        </section>
        <div class="charts">
          <GapBars title="各单位" :bars="organisations.filter(one => one.applies)
            .map(({ id, name, sum }) => ({ name, sum, to: linesRoute('required', { organisationId: id }) }))" />
          <GapBars title="缺口最大的种类" :bars="largestGaps(kinds)" />
        </div>
        <section class="card">
          <el-table :data="[...organisations].sort((a, b) => Number(b.applies) - Number(a.applies))" size="small">
            <TableColumn v-slot="{ row }" :of="organisations" label="单位" min-width="120">{{ row.name }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="organisations" label="适用标准">{{ row.applies ? words.StandardLevel[row.level].word : '不适用' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="organisations" label="在岗人数" align="right">
              <RouterLink :to="{ path: '/people', query: { organisation: row.id } }">{{ row.people || '未登记' }}</RouterLink>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="organisations" label="办公室（间）" align="right" min-width="100">{{ row.offices ?? '未填' }}</TableColumn>
            <TableColumn v-for="{ label, state, text } in figures" :key="label" v-slot="{ row }" :of="organisations" :label="label" align="right"
              min-width="125">
              <RouterLink v-if="row.applies" :to="linesRoute(state, { organisationId: row.id })">{{ text(row.sum) }}</RouterLink>
              <span v-else class="hint">不计</span>
            </TableColumn>
            <TableColumn v-if="session.may('keepEquipment')" v-slot="{ row }" :of="organisations" label="操作" width="70" align="center">
              <button type="button" class="as-link" @click="editedUnit = row; isEditOpen = true">设定</button>
            </TableColumn>
          </el-table>
        </section>
        <RequestForm v-if="editedUnit" v-model:open="isEditOpen" :path="`/api/equipment-gaps/organisations/${editedUnit.id}`" :title="editedUnit.name" verb="保存"
          :initial="{ applies: editedUnit.applies, offices: editedUnit.offices }" @done="load.reload()" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
header, .charts, .figures { display: flex; flex-wrap: wrap; gap: var(--gap-3); }
header { align-items: center; }
header p { flex: 1 1 240px; }
.figures a { display: grid; flex: 1 1 auto; margin-top: var(--gap-2); padding-left: var(--gap-3); border-left: 2px solid var(--line); color: var(--ink); }
.figures b { font-size: 26px; font-variant-numeric: tabular-nums; }
</style>
