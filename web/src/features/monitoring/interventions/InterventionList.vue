<script setup lang="ts">
import { words } from '@/api/words'
import EntryCheck from '@/features/platform/evidence/EntryCheck.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import type { StateTab } from '@/ui/list/columns'
import { plainText } from '@/ui/format'

const tabs: StateTab[] = [{ key: 'high', word: '高风险' }, { key: 'medium', word: '中风险' }, { key: 'low', word: '低风险' }]
</script>

<template>
  <ListPage name="interventions" path="/api/interventions" :states="tabs" search-for="内容、人员、企业、理由" :initial="{ from: '', to: '' }"
    :row-title="row => row.kindWord" :empty="{ title: '该时段无数据改动记录', detail: '人工审核、标记、重新上传、隔离区释放、规则和档案变更、反控命令均在此记录，不可修改。' }">
    <template #above><p class="hint note inset">列出对数据的每一次干预，按风险从高到低排序。记录由审核决定、标记经过、数据修订和审计记录直接生成，不可修改；未选择日期时显示最近30天。</p></template>
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" class="days" /></template>
    <template #drawer="{ row, close }">
      <dl class="term-list">
        <dt>干预</dt>
        <dd>{{ plainText(row.what) }}</dd>
        <dt>风险</dt>
        <dd><StateTag v-bind="words.InterventionRisk[row.risk]" /></dd>
        <dt>时间</dt>
        <dd><DateTimeText :value="row.at" /></dd>
        <dt>人员</dt>
        <dd>{{ plainText(row.person) }}（{{ plainText(row.post) }}）</dd>
        <dt>企业</dt>
        <dd>{{ row.enterpriseName ? plainText(row.enterpriseName) : '不涉及' }} {{ row.outletName ? plainText(row.outletName) : '' }}</dd>
        <template v-if="row.dataFrom && row.dataTo">
          <dt>数据时段</dt>
          <dd><DateTimeText :value="row.dataFrom" /> 至 <DateTimeText :value="row.dataTo" /></dd>
        </template>
        <dt>之前</dt>
        <dd>{{ plainText(row.before) }}</dd>
        <dt>之后</dt>
        <dd>{{ plainText(row.after) }}</dd>
        <dt>理由</dt>
        <dd>{{ row.reason ? plainText(row.reason) : '没有理由' }}</dd>
      </dl>
      <p class="in-row-wide gap-around">
        <RouterLink v-if="row.path" :to="row.path" @click="close()">打开有关页面</RouterLink>
        <RouterLink :to="`/evidence?q=${row.objectId}`" @click="close()">存证条目</RouterLink>
      </p>
      <EntryCheck :key="row.id" :object-type="row.objectType" :object-id="row.objectId" />
    </template>
  </ListPage>
</template>

<style scoped>
:deep(.days) { max-width: 230px; }
</style>
