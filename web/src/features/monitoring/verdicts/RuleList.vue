<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ActDialog from '@/ui/ActDialog.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { useLoad } from '@/ui/useLoad'
import { ruleStates, ruleTabs, type RuleRow } from './rule'
import { trusts } from './verdict'

const session = useSession()
const { data: kinds } = useLoad(() => get('/api/rules/kinds'))
const waiting = (rows: readonly RuleRow[]) => rows.filter(rule => rule.state === 'waiting')
const chosen = shallowRef<RuleRow[]>([])
const confirming = ref(false)
const model = ref({ source: '', note: '' })
let again = () => Promise.resolve()

function begin(rules: RuleRow[], reload: () => Promise<void>) {
  [chosen.value, model.value, again, confirming.value] = [rules, { source: '', note: '' }, reload, true]
}

/** One after the other; those that are confirmed stay so when a later one is refused. */
async function confirm() {
  for (const rule of chosen.value) {
    await call('POST', `/api/rules/${rule.digest}/confirm`, model.value)
    chosen.value = chosen.value.filter(one => one !== rule)
  }
}

const columns: Column<RuleRow>[] = [
  { key: 'title', label: '规则', minWidth: 220, sort: true },
  { key: 'state', label: '状态', kind: 'state', width: 100, words: ruleStates },
  { key: 'kindWord', label: '种类', width: 104, sort: true },
  { key: 'document', label: '文号、标准号', minWidth: 160, sort: true },
  { key: 'clause', label: '条款', minWidth: 140, hidden: true },
  { key: 'edition', label: '版次', width: 72, text: row => `第${row.edition}版` },
  { key: 'standing', label: '效力', kind: 'state', words: words.LawStanding },
  { key: 'inForceFrom', label: '施行日期', kind: 'date', width: 120, sort: true },
  { key: 'trust', label: '可信度', kind: 'state', width: 116, words: trusts },
  { key: 'confirmedBy', label: '确认人', width: 100, none: '未确认' },
  { key: 'confirmedAt', label: '确认时间', kind: 'time', width: 140, sort: true, none: '未确认' },
]
</script>

<template>
  <ListPage name="rules" title="规则确认" path="/api/rules" row-key="digest" :columns="columns" :states="ruleTabs" search-for="名称、文号、种类" topic="rules"
    :by-division="false" :selectable="session.may('confirmRules')" :row-path="row => `/rules/${row.digest}`" :row-title="row => row.title"
    :empty="{ title: '没有载入规则文件', detail: '规则随程序发布，也可以由管理员放入本地规则目录。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kindWord" clearable filterable placeholder="种类" aria-label="种类">
        <el-option v-for="kind in kinds" :key="kind" :value="kind" :label="kind" />
      </el-select>
      <el-select v-model="filter.standing" clearable placeholder="效力" aria-label="效力">
        <el-option v-for="({ word }, key) in words.LawStanding" :key="key" :value="key" :label="word" />
      </el-select>
      <el-select v-model="filter.trust" clearable placeholder="可信度" aria-label="可信度">
        <el-option v-for="({ word }, key) in trusts" :key="key" :value="key" :label="word" />
      </el-select>
    </template>
    <template #above><p class="hint note">标为“待法制确认”的规则未经原文核对；法制审核人员核对原文并确认一次之前，据此作出的文书不能签发。规则文件改动后摘要改变，需要重新确认。</p></template>
    <template #bulk="{ rows, reload }">
      <el-button type="primary" size="small" :disabled="!waiting(rows).length"
        @click="begin(waiting(rows), reload)">核对原文并确认 {{ waiting(rows).length }} 条</el-button>
    </template>
  </ListPage>
  <ActDialog v-model="model" v-model:open="confirming" :title="`确认 ${chosen.length} 条规则`" verb="确认" next="每条规则各记一次确认。" :save="confirm" @done="again()">
    <ul class="chosen"><li v-for="rule in chosen" :key="rule.digest">
      <RouterLink :to="`/rules/${rule.digest}`" target="_blank">{{ rule.title }}</RouterLink> <span class="hint">{{ rule.document }}</span>
    </li></ul>
    <FormField v-slot="{ id }" field="source" label="核对所用的原文" required>
      <el-input :id="id" v-model="model.source" placeholder="例如：生态环境部公布的标准文本" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="核对的内容和结论" required><el-input :id="id" v-model="model.note" type="textarea" :rows="3" /></FormField>
  </ActDialog>
</template>

<style scoped>
.chosen { max-height: 200px; margin: 0; padding-left: 1.3em; overflow: auto; }
.note { padding: var(--gap-2) var(--gap-4); }
</style>
