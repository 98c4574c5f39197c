<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { download } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import DayRange from '@/ui/DayRange.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useBusy } from '@/ui/feedback'
import { today } from '@/ui/format'

/** Shows the catalogue at the left, and beside it the export filters and the schema. The area comes from the selector at the top of every page. */
const props = defineProps<{ tables: readonly Schemas['PackageHead'][] }>()
const [route, divisions] = [useRoute(), useDivisions()]
const groups = computed(() => [...new Set(props.tables.map(one => one.group))])
const table = computed(() => props.tables.find(one => one.key === route.query.table) ?? props.tables[0]!)

const [from, to] = [ref<string | undefined>(today(-6)), ref<string | undefined>(today())]
const [place, factor] = [ref(''), ref('')]
const { busy: isExporting, run } = useBusy()
async function exportPackage() {
  const slice = { ...divisions.scope, from: from.value, to: to.value, place: place.value, factor: factor.value }
  await run(() => download(`/api/packages/${table.value.key}/file`, slice), '数据包已导出')
}
</script>

<template>
  <div class="desk">
    <nav class="card catalogue" aria-label="数据目录">
      <template v-for="group in groups" :key="group">
        <h2>{{ group }}</h2>
        <RouterLink v-for="one in tables.filter(each => each.group === group)" :key="one.key" :to="{ query: { table: one.key } }" replace
          :class="{ chosen: one === table }" :aria-current="one === table ? 'true' : 'false'">{{ one.title }}</RouterLink>
      </template>
    </nav>
    <section class="card" :aria-label="table.title">
      <h2>{{ table.title }} <code class="code">{{ table.key }}</code></h2>
      <p class="hint">{{ table.description }}</p>
      <div class="slice in-row-wide">
        <span>地区：<b>{{ divisions.chosenName }}</b></span>
        <span v-if="divisions.segment">标签：<b>{{ divisions.segment }}</b></span>
        <span v-if="table.dayWord">{{ table.dayWord }}：<DayRange v-model:from="from" v-model:to="to" /></span>
        <span v-else>现状，不分日期</span>
        <template v-if="table.isSeries">
          <span>地点：<el-input v-model="place" class="words" aria-label="地点" placeholder="名称包含" clearable /></span>
          <span>因子：<el-input v-model="factor" class="words" aria-label="因子" placeholder="如 氨氮、总磷" clearable /></span>
        </template>
        <el-button type="primary" :loading="isExporting" @click="exportPackage">导出数据包</el-button>
        <span class="hint">包含一张表及其字段说明，最多 {{ table.most / 10000 }} 万行；地区在页面顶部选择。在 Excel 中请用“从文本/CSV”导入。导出将记入审计。</span>
      </div>
      <el-table :data="[...table.columns]" row-key="name" size="small">
        <TableColumn v-slot="{ row }" :of="table.columns" label="字段" width="230"><code class="code">{{ row.name }}</code></TableColumn>
        <el-table-column prop="title" label="名称" width="180" />
        <TableColumn v-slot="{ row }" :of="table.columns" label="类型" width="70">{{ words.ColumnType[row.type].word }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="table.columns" label="单位" width="70">{{ row.unit || '—' }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="table.columns" label="说明" min-width="240">{{ row.description || '—' }}</TableColumn>
      </el-table>
    </section>
  </div>
</template>

<style scoped>
.desk { display: grid; grid-template-columns: 220px minmax(0, 1fr); gap: var(--gap-3); align-items: start; }
.catalogue { max-height: calc(100vh - 260px); padding: var(--gap-2); overflow-y: auto; }
.catalogue h2 { margin: var(--gap-2); color: var(--ink-3); font-size: 13px; }
.catalogue a { display: block; padding: 6px var(--gap-2); border-radius: var(--radius); color: var(--ink); text-decoration: none; }
.catalogue a:hover, .catalogue .chosen { background: var(--accent-soft); color: var(--accent); }
.chosen { font-weight: 600; }
h2 .code { margin-left: var(--gap-2); font-weight: 400; }
.slice { margin: var(--gap-3) 0; padding: var(--gap-3); border-radius: var(--radius); background: var(--page); }
.slice > span { display: inline-flex; align-items: center; }
.slice .words { width: 130px; }
.slice .hint { flex-basis: 100%; }
</style>
