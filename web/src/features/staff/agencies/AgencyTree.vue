<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import ListLead from '@/ui/list/ListLead.vue'
import FigureLink from '@/ui/FigureLink.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import KeeperButton from '../qualifying/KeeperButton.vue'
import EquipmentCover from './EquipmentCover.vue'
import StrengthChart from './StrengthChart.vue'

type Unit = Schemas['ReadAgenciesNode']
type Strength = Schemas['ReadAgenciesStrength']
interface Line { id: string, name: string, unit: Unit, strength: Strength, own?: true, children?: Line[] }

const load = useLoad(() => get('/api/establishments'))
useLive('people', () => void load.reload())
const gaps = useLoad(async () => new Map((await get('/api/equipment-gaps/agencies')).map(one => [one.id, one])))
useLive('equipment', () => void gaps.reload())

// A unit with subordinate units shows the total, with its own staff on a separate line.
const lineOf = (unit: Unit): Line => ({
  id: unit.id, name: unit.shortName, unit, strength: unit.whole,
  children: unit.below.length
    ? [{ id: `${unit.id}-own`, name: `${unit.shortName}本级`, unit, strength: unit.own, own: true }, ...unit.below.map(lineOf)] : undefined,
})
const lines = computed(() => (load.data.value ?? []).map(lineOf))
const chartLines = computed(() => (lines.value.length === 1 && lines.value[0]!.children) || lines.value)
const figures = { established: '在编', onPost: '在岗', lent: '借出', borrowed: '借入', certified: '持证', uncertified: '缺证', lapsed: '培训超期', unfiled: '未建档' }
const sum = (key: keyof typeof figures) => lines.value.reduce((all, line) => all + (line.strength[key].value ?? 0), 0)

const openedId = ref<string>()
const flattenUnits = (units: readonly Unit[]): Unit[] => units.flatMap(unit => [unit, ...flattenUnits(unit.below)])
const shownUnit = computed(() => flattenUnits(load.data.value ?? []).find(unit => unit.id === openedId.value))
</script>

<template>
  <div class="agencies">
    <PageTitle />
    <LoadState :load="load">
      <EmptyState v-if="!lines.length" kind="empty" title="暂无机构" detail="安全管理员登记机构后，在此登记各级编制，与实有人员对照。" />
      <template v-else>
        <ListLead class="bare" :says="`在岗 ${sum('onPost')} 人，持证 ${sum('certified')} 人，缺证 ${sum('uncertified')} 人。点击下表的数字查看名单。`" />
        <StrengthChart :units="chartLines" class="card" />
        <section class="card">
          <el-table :data="lines" row-key="id" default-expand-all size="small">
            <TableColumn v-slot="{ row }" :of="lines" label="机构" min-width="240">
              <button type="button" class="as-link" @click="openedId = row.unit.id">{{ plainText(row.name) }}</button>
              <StateTag v-if="row.unit.combined && !row.own" word="局队站合一" tone="accent" class="tag" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="lines" label="层级" width="60">{{ words.AgencyLevel[row.unit.level].word }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="lines" label="编制" min-width="68" align="right">{{ row.strength.quota ?? '未登记' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="lines" label="空编" min-width="78" align="right">
              <span v-if="row.strength.vacant === null" class="hint">不详</span>
              <span v-else :class="{ gap: row.strength.vacant }">{{ row.strength.unknown ? '至少 ' : '' }}{{ row.strength.vacant }}</span>
            </TableColumn>
            <TableColumn v-for="(word, key) in figures" :key="key" v-slot="{ row }" :of="lines" :label="word" :min-width="word.length * 14 + 26" align="right">
              <FigureLink :figure="row.strength[key]" :class="{ gap: (key === 'uncertified' || key === 'lapsed') && row.strength[key].value }" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="lines" label="标配装备" min-width="150">
              <EquipmentCover v-if="gaps.data.value" :sum="gaps.data.value.get(row.unit.id)?.[row.own ? 'own' : 'whole']"
                :filter="`${row.own ? 'organisationId' : 'agency'}=${row.unit.id}`" />
            </TableColumn>
          </el-table>
          <p class="hint gap-around">上级的数字含下属机构。空编为编制数减在编数，仅统计已登记编制且全员建档的机构。点击机构名称查看职责和文书名义，或登记编制。</p>
        </section>
      </template>
    </LoadState>
    <el-drawer :model-value="shownUnit !== undefined" :title="plainText(shownUnit?.name ?? '')" size="min(520px, 100vw)" append-to-body
      @close="openedId = undefined">
      <template v-if="shownUnit">
        <dl class="term-list gap-below">
          <dt>本级编制</dt><dd>{{ shownUnit.own.quota === null ? '未登记' : `${shownUnit.own.quota} 名` }}</dd>
          <template v-for="duty in shownUnit.duties" :key="duty.title">
            <dt>{{ duty.title }}</dt><dd>在岗 <FigureLink :figure="duty" @click="openedId = undefined" /> 人</dd>
          </template>
          <dt>文书名义</dt><dd>{{ plainText(shownUnit.issuesAs ?? '辖区尚未登记生态环境局') }}</dd>
          <template v-if="shownUnit.ownPowers.length">
            <dt>自己的名义</dt><dd>依法可以用“{{ plainText(shownUnit.name) }}”的名义实施{{ shownUnit.ownPowers.join('、') }}。处罚案件在立案时选择名义。</dd>
          </template>
        </dl>
        <p v-if="shownUnit.combined" class="hint gap-around">局队站合一：一个单位承担三项职责。执法大队和监测站不是执法主体，不能在文书上署名。</p>
        <KeeperButton :path="`/api/establishments/${shownUnit.id}`" word="登记编制" look="primary" :extra-body="{ version: shownUnit.version }"
          :initial="{ quota: shownUnit.own.quota, combined: shownUnit.combined }" :overrides="() => ({ combined: shownUnit?.mayCombine ? {} : null })"
          @done="load.reload" />
      </template>
    </el-drawer>
  </div>
</template>

<style scoped>
.agencies { display: grid; grid-template-columns: minmax(0, 1fr); align-content: start; gap: var(--gap-3); }
.tag { margin-left: var(--gap-2); }
.gap { color: var(--overdue-text); font-weight: 600; }
</style>
