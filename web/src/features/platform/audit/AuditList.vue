<script setup lang="ts">
import { ref } from 'vue'
import type { Schemas } from '@/api/served'
import { kinds } from '@/api/words'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { fullText, plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'

type AuditRow = Schemas['AuditEndpointsView']

const columns: Column<AuditRow>[] = [
  { key: 'title', label: '事项', minWidth: 260 },
  { key: 'at', label: '时间', width: 170, sort: true, text: row => fullText(row.at) },
  { key: 'person', label: '人员', minWidth: 90 },
  { key: 'post', label: '岗位', minWidth: 110 },
  { key: 'result', label: '结果', kind: 'state', words: { done: { word: '成功', tone: 'good' }, refused: { word: '拒绝', tone: 'bad' } } },
  { key: 'reason', label: '理由', minWidth: 180 },
  { key: 'address', label: '来自', width: 130, none: '未记录' },
  { key: 'position', label: '序号', kind: 'number', sort: true, hidden: true },
]
const spans = { 1: '今天', 7: '近7天', 30: '近30天', 365: '近一年', 0: '全部（较慢）' }
const list = ref<{ filter: Record<string, string | undefined> }>()

/** Shows the records that share a value with one record, and clears the other filters. There is an index by entity, so all days of one entity are quick to
 * read. */
function narrowFilter(criteria: Record<string, string>, close: () => void) {
  const filter = list.value!.filter
  Object.assign(filter, { q: '', person: '', objectType: '', objectId: '', kind: '' }, criteria.objectId && { days: '0', from: '', to: '' }, criteria)
  close()
}
</script>

<template>
  <ListPage ref="list" name="audit" path="/api/audit" row-key="position" :columns="columns" sort="-position" :by-division="false"
    :lead="({ counts, total }) => `近 30 天记录 ${total} 次操作，${counts.refused ? `其中 ${counts.refused} 次被拒绝` : '无被拒绝的操作'}。点击事项查看详情。`"
    :states="[{ key: 'done', word: '成功' }, { key: 'refused', word: '拒绝' }]" search-for="人员、事项、对象编号" :row-title="row => row.title"
    :initial="{ days: '30' }" :behind="['from', 'objectId', 'kind']"
    :empty="{ title: '近30天无审计记录', detail: '每次改动和被拒绝的操作均在此记录，仅可查阅，不可修改。' }">
    <template #filters="{ filter }">
      <el-input v-model="filter.person" clearable placeholder="人员" aria-label="人员" class="short" />
      <el-select v-model="filter.objectType" clearable filterable placeholder="对象种类" aria-label="对象种类" :options="optionsOf(kinds)" />
      <el-select v-if="!filter.from" v-model="filter.days" aria-label="时段">
        <el-option v-for="(word, days) in spans" :key="days" :value="String(days)" :label="word" />
      </el-select>
    </template>
    <template #more="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-input v-model="filter.objectId" clearable placeholder="对象编号" aria-label="对象编号" class="long" />
      <el-input v-model="filter.kind" clearable placeholder="操作代号" aria-label="操作代号" class="long" />
    </template>
    <template #drawer="{ row, close }">
      <dl class="term-list">
        <dt>序号</dt><dd>{{ row.position }}</dd>
        <dt>时间</dt><dd>{{ fullText(row.at) }}</dd>
        <dt>人员与岗位</dt><dd>{{ plainText(row.person) }} · {{ plainText(row.post) || '无' }}</dd>
        <dt>来自</dt><dd>{{ row.address ?? '未记录' }}</dd>
        <dt>事项</dt><dd>{{ plainText(row.title) }} <span class="code">{{ row.kind }}</span></dd>
        <dt>对象</dt><dd>{{ kinds[row.objectType] }} <span class="code">{{ row.objectType }} {{ row.objectId }}</span></dd>
        <dt>结果</dt><dd>{{ row.result === 'refused' ? '拒绝' : '成功' }}</dd>
        <dt>理由</dt><dd>{{ plainText(row.reason ?? '') || '无' }}</dd>
      </dl>
      <p class="gap-above">
        <el-button @click="narrowFilter({ objectId: row.objectId }, close)">该对象的全部记录</el-button>
        <el-button @click="narrowFilter({ person: row.person }, close)">该人员的记录</el-button>
        <el-button @click="narrowFilter({ kind: row.kind }, close)">同一种操作</el-button>
      </p>
    </template>
  </ListPage>
</template>

<style scoped>
.short { width: 110px; } .long { width: 240px; }
</style>
