<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import TransferButton from './TransferButton.vue'

const { data: fonds, reload: readFonds } = useLoad(() => get('/api/archive-fonds'))
</script>

<template>
  <ListPage name="case-volumes" path="/api/case-volumes" search-for="案件、案号、档号" :row-path="row => `/case-volumes/${row.id}`"
    :empty="{ title: '暂无案卷', detail: '案件和当场处罚结案后约一分钟在此列出。历史导入的已办结案件无电子材料，不在此列。', from: '/cases' }">
    <template #actions>
      <span v-if="fonds" class="hint">{{ fonds.code ? `全宗号 ${fonds.code}` : '执法机构负责人设置全宗号后，档号自动编排' }}</span>
      <RequestButton v-if="fonds" path="/api/archive-fonds" word="设置全宗号" verb="保存" permission="dispatchTasks" :secondary="Boolean(fonds.code)"
        :initial="() => ({ ...fonds })" :extra-body="{ version: fonds.version }" next="已编定的档号不变。" @done="readFonds()" @stale="readFonds()" />
    </template>
    <template #cell-state="{ row }">
      <StateTag v-bind="words.VolumeState[row.state]" />
      <span v-if="row.state === 'packing'" class="hint">&nbsp;{{ row.progress ? `${row.progress}%` : '排队' }}</span>
    </template>
    <template #bulk="{ rows, reload }"><TransferButton :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
