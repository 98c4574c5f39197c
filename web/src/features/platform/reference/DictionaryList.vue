<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'

const { data: lists } = useLoad(() => get('/api/dictionaries'))
</script>

<template>
  <ListPage name="dictionaries" path="/api/dictionaries/entries" row-key="key" :by-division="false" search-for="名称、代码、说明">
    <template #above="{ filter }">
      <div class="lists">
        <div v-for="(look, keeper) in words.CodeKeeper" :key="keeper" class="row in-row">
          <StateTag v-bind="look" />
          <button v-for="one in lists?.filter(each => each.keeper === keeper)" :key="one.key" type="button" :aria-pressed="filter.dictionary === one.key"
            @click="filter.dictionary = filter.dictionary === one.key ? undefined : one.key">
            {{ one.name }} <small>{{ one.count }}</small>
          </button>
        </div>
        <dl v-for="one in lists?.filter(each => each.key === filter.dictionary)" :key="one.key" class="raw">
          <dt>来源</dt><dd>{{ one.origin }} <RouterLink v-if="one.digest" :to="`/rules/${one.digest}`">规则文件 ›</RouterLink></dd>
          <dt>修改方法</dt><dd>{{ one.change }}</dd>
        </dl>
        <p v-if="!filter.dictionary" class="hint">选择字典，可查看其来源和修改办法。企业标签、案件标签、检查清单和文书模板在各自的页面上修改。</p>
      </div>
    </template>
    <template #cell-code="{ row }"><span class="code">{{ row.code }}</span></template>
  </ListPage>
</template>

<style scoped>
.lists { display: flex; flex-direction: column; gap: var(--gap-2); padding: 0 var(--gap-4) var(--gap-3); }
.row .state-tag { width: 80px; text-align: center; }
button { padding: 3px 10px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); color: var(--ink); cursor: pointer; }
button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); }
small { color: var(--ink-2); }
dl { display: grid; grid-template-columns: 72px 1fr; gap: var(--gap-1) var(--gap-2); padding: var(--gap-2) var(--gap-3); background: var(--page); }
</style>
