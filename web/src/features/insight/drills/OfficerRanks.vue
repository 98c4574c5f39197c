<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { download } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { perform } from '@/ui/feedback'
import { numberText, plainText, shortText } from '@/ui/format'

/** Ranks officers by points. Each value counted from work records opens its rows. */
const props = defineProps<{ drill: Schemas['ReadDrillsRow'], ranks: Schemas['DrillRanks'] }>()
const unit = defineModel<string>('unit', { required: true })
const session = useSession()
const size = 20
const [page, searchText] = [ref(1), ref('')]
watch([unit, searchText], () => { page.value = 1 })
const shownOfficers = computed(() =>
  props.ranks.officers.filter(({ person }) => (!unit.value || person.unitId === unit.value) && person.name.includes(searchText.value.trim())))
const mayImport = computed(() => session.may('runTraining') && props.drill.state === 'running' && props.drill.items.some(item => !item.measure))
</script>

<template>
  <header class="in-row gap-around">
    <h3>个人名次</h3>
    <el-tag v-if="unit" closable @close="unit = ''">{{ ranks.units.find(one => one.id === unit)?.name }}</el-tag>
    <el-input v-model="searchText" size="small" clearable placeholder="查找姓名" aria-label="查找姓名" />
    <el-button v-if="mayImport" size="small" @click="$router.push('/drills/import')">导入成绩</el-button>
    <el-button size="small" @click="perform(() => download(`/api/drills/${drill.id}/ranks/export`), '已导出')">导出</el-button>
  </header>
  <div class="rolls" tabindex="0">
    <table aria-label="个人名次">
      <thead>
        <tr>
          <th scope="col" class="left">名次</th><th scope="col" class="left">姓名</th><th scope="col">总分</th>
          <th v-for="item in drill.items" :key="item.title" scope="col">
            {{ item.title }}<small>× {{ item.points }}{{ item.most ? `，上限${item.most}` : '' }}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in shownOfficers.slice((page - 1) * size, page * size)" :key="one.person.id">
          <td class="left"><b>{{ one.rank }}</b></td>
          <th scope="row" class="left">{{ plainText(one.person.name) }} <mark v-if="one.honour">{{ one.honour }}</mark><small>{{ one.person.unit }}</small></th>
          <td><b>{{ numberText(one.points, 2) }}</b></td>
          <td v-for="(mark, at) in one.marks" :key="at">
            <span v-if="mark.value === null" class="hint">{{ drill.items[at]?.measure ? '无数据' : '未录入' }}</span>
            <RouterLink v-else-if="mark.path" :to="mark.path">{{ numberText(mark.value, 2) }}</RouterLink>
            <template v-else>{{ numberText(mark.value, 2) }}</template>
            <small v-if="mark.points">{{ numberText(mark.points, 2) }}分</small>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
  <el-pagination v-model:current-page="page" :total="shownOfficers.length" :page-size="size" layout="total, prev, pager, next" size="small"
    hide-on-single-page />
  <p class="hint foot">统计于 {{ shortText(ranks.asOf) }}{{ drill.state === 'closed' ? '，名次不再变动' : '' }}。保密案件不参与计分。</p>
</template>

<style scoped>
h3 { margin: 0 auto 0 0; } header .el-input { width: 140px; }
table { width: 100%; font-size: 13px; } tbody tr { border-top: 1px solid var(--line); }
th, td { padding: 3px var(--gap-2); font-weight: 400; font-variant-numeric: tabular-nums; text-align: right; vertical-align: top; white-space: nowrap; }
thead th { color: var(--ink-2); } .left { padding-left: 0; text-align: left; } small { display: block; color: var(--ink-3); font-size: 12px; }
mark { padding: 0 6px; border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); font-size: 12px; }
.el-pagination { justify-content: flex-end; } .el-pagination, .foot { margin-top: var(--gap-2); }
</style>
