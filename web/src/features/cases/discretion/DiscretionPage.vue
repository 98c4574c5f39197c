<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import FigureLink from '@/ui/FigureLink.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import FindPenalty from './FindPenalty.vue'
import { keepsTables } from './tables'

/** The article for an offence, the discretion tables for fines, and the leniency lists with the decisions based on each item. */
const session = useSession()
const divisions = useDivisions()
const [from, to] = [ref<string>(), ref<string>()]
const ownTables = useLoad(() => get('/api/discretion-tables', { size: 6 }))
const shippedTables = useLoad(() => get('/api/shipped-discretion-tables'))
const groundCounts = useFollowingLoad(() => get('/api/case-grounds/counts', { ...divisions.scope, from: from.value, to: to.value }))
useLive('discretion-tables', () => void ownTables.reload())
useLive('cases', () => void groundCounts.reload())
</script>

<template>
  <div class="discretion">
    <header>
      <PageTitle />
      <el-button v-if="session.may('publish')" @click="$router.push('/past?state=decision')">历史处罚决定</el-button>
      <el-button v-if="keepsTables(session)" type="primary" @click="$router.push('/discretion-tables/sheets')">导入裁量表和目录</el-button>
    </header>
    <FindPenalty class="find" />
    <div class="in-column">
      <section class="card">
        <h2 class="in-row to-ends gap-below">本地裁量表 <RouterLink class="beside-heading" to="/discretion-tables">全部 ›</RouterLink></h2>
        <LoadState :load="ownTables">
          <template #default="{ data }">
            <p v-if="!data.total" class="hint">尚未导入本省的裁量基准。导入并经法制人员确认前，案件仅可参考以下内置表。</p>
            <ul class="unmarked">
              <li v-for="one in data.items" :key="one.id">
                <RouterLink :to="`/discretion-tables/${one.id}`">{{ plainText(one.title) }}</RouterLink> <StateTag v-bind="words.OwnTableState[one.state]" />
                <p class="hint">{{ plainText(one.document) }} · {{ dayText(one.firstDay) }} 起施行 · {{ one.causes || (one.cited ? '没有对应案由' : '全部案由') }}</p>
              </li>
            </ul>
          </template>
        </LoadState>
      </section>
      <section class="card">
        <h2 class="in-row to-ends gap-below">内置裁量表</h2>
        <p class="hint">国家参考因子引自环执法〔2019〕42号的二手资料，待核对原文；折算成数额的办法是示例，不是任何省份的裁量基准。</p>
        <LoadState :load="shippedTables">
          <template #default="{ data }">
            <ul class="unmarked">
              <li v-for="one in data" :key="one.id">
                <RouterLink :to="`/shipped-discretion-tables/${one.id}`">{{ one.title.split('（')[0] }}</RouterLink>
                <StateTag v-if="one.nationalFactors" word="国家参考因子" tone="blue" /><StateTag v-else-if="one.exampleOnly" word="示例" />
                <p class="hint">{{ one.causes || '未指定案由' }} · {{ one.factors.length ? `${one.factors.length} 个因素` : '按幅度' }}</p>
              </li>
            </ul>
          </template>
        </LoadState>
      </section>
    </div>
    <section class="card">
      <h2 class="in-row to-ends gap-below">不予处罚、从轻减轻、不予强制事项清单 <DayRange v-model:from="from" v-model:to="to" /></h2>
      <LoadState :load="groundCounts">
        <template #default="{ data }">
          <el-table :data="data" size="small">
            <TableColumn v-slot="{ row }" :of="data" label="处理" width="112"><StateTag v-bind="words.LeniencyKind[row.kind]" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="事项和条件">
              <b>{{ row.name }}</b> <span class="hint">{{ row.conditions.filter(one => one !== row.name).join('；') }}</span>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data" label="依据" width="186">{{ row.article }}</TableColumn>
            <TableColumn v-if="data.some(one => one.decisions.value)" v-slot="{ row }" :of="data" label="本局已适用" width="110" align="right">
              <template v-if="row.decisions.value"><FigureLink :figure="row.decisions" /> 件，{{ row.enterprises }} 家</template>
              <span v-else class="hint">0 件</span>
            </TableColumn>
          </el-table>
        </template>
      </LoadState>
    </section>
  </div>
</template>

<style scoped>
.discretion { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 2fr); gap: var(--gap-3); align-items: start; }
header, .find { grid-column: 1 / -1; } header { display: flex; align-items: center; } h1 { flex: 1; }
.hint { font-size: 12px; }
li { padding-top: var(--gap-2); } li a { margin-right: 6px; }
@media (max-width: 1100px) { .discretion { grid-template-columns: minmax(0, 1fr); } }
</style>
