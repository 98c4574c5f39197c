<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { plainText, shortText } from '@/ui/format'
</script>

<template>
  <ListPage name="duty-handovers" path="/api/duty/handovers" search-for="单位、交班人、记录" :by-division="false" :initial="{ from: '', to: '' }"
    :row-title="row => `${row.organisationName} ${row.shiftName}`"
    :shows="['organisationName', 'shiftName', 'fromAt', 'givenBy', 'givenAt', 'takenBy', 'takenAt', 'handled', 'open', 'note']"
    :empty="{ title: '暂无交接班记录', detail: '值班人员在“值守”页交班，下一班签收后，双方签名的记录在此留存。', from: '/duty' }">
    <template #filters="{ filter }"><DayRange v-model:from="filter.from" v-model:to="filter.to" /></template>
    <template #drawer="{ row }">
      <div class="handover in-column">
        <p>{{ plainText(row.note) }}</p>
        <dl class="facts term-list">
          <dt>值班时段</dt>
          <dd>{{ shortText(row.fromAt) }} 至 {{ shortText(row.toAt) }}</dd>
          <dt>处置报警</dt>
          <dd>{{ row.handled }} 条</dd>
          <dt>交班</dt>
          <dd>{{ plainText(row.givenBy) }}，{{ shortText(row.givenAt) }}</dd>
          <dt>接班</dt>
          <dd v-if="row.takenAt">
            {{ plainText(row.takenBy ?? '') }}，{{ shortText(row.takenAt) }}<span v-if="row.takenNote">：{{ plainText(row.takenNote) }}</span>
          </dd>
          <dd v-else>待接班</dd>
        </dl>
        <h3>移交事项 <small class="hint">{{ row.openItems.length }} 项</small></h3>
        <p v-if="row.openItems.length === 0" class="hint">无移交事项。</p>
        <ul v-else>
          <li v-for="(item, at) in row.openItems" :key="at">
            <span class="hint">{{ item.kind }}</span>
            <RouterLink :to="item.path">{{ plainText(item.title) }}</RouterLink>
          </li>
        </ul>
      </div>
    </template>
  </ListPage>
</template>

<style scoped>
.handover > * { margin: 0; }
.facts dd { margin: 0; }
ul { list-style: none; padding: 0; }
li { display: flex; gap: var(--gap-2); padding: 5px 0; border-bottom: 1px solid var(--line); }
</style>
