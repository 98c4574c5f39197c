<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { showSuccess } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

type Finding = Schemas['AccessFinding']

const list = ref<{ reload: () => Promise<void> }>()
const chosenRows = shallowRef<Finding[]>([])
const isDialogOpen = ref(false)
const notWithdrawn = shallowRef<readonly string[]>([])

const remedyOf = (row: Finding) => words.AccessRemedy[row.remedy].word
const summarise = (rows: Finding[]) =>
  [...new Set(rows.map(remedyOf))].map(word => `${word} ${rows.filter(row => remedyOf(row) === word).length} 个`).join('，')
const title = computed(() => {
  const [only, second] = chosenRows.value
  return only && !second ? `${remedyOf(only)}：${plainText(only.name)}` : summarise(chosenRows.value)
})

function openDialog(rows: Finding[]) {
  chosenRows.value = rows
  isDialogOpen.value = true
}

function onWithdrawn(answer: unknown) {
  const result = answer as Schemas['AccessReviewWithdrawn']
  notWithdrawn.value = result.kept
  if (result.done) showSuccess(`已收回 ${result.done} 项`)
  void list.value?.reload()
}
</script>

<template>
  <ListPage ref="list" name="access-review" path="/api/access-review" search-for="姓名、账号、单位" :by-division="false"
    :empty="{ title: '暂无需要清理的权限', detail: '已离岗的人员、长期未使用的账号、代理岗位、旧密钥、已关闭的企业和到期的运维合同在此列出。' }">
    <template #above>
      <el-alert v-if="notWithdrawn.length" type="warning" title="以下各项未收回" class="kept" @close="notWithdrawn = []">
        <p v-for="line in notWithdrawn" :key="line">{{ plainText(line) }}</p>
      </el-alert>
      <RequestForm v-model:open="isDialogOpen" path="/api/access-review/withdraw" :title="title" verb="收回" :extra-body="{ ids: chosenRows.map(row => row.id) }"
        next="账号和岗位可在“账号与岗位”恢复，令牌和密钥不能恢复。" @done="onWithdrawn" />
    </template>
    <template #bulk="{ rows }">
      <el-button size="small" type="primary" @click="openDialog(rows)">收回所选</el-button>
      <span class="hint">{{ summarise(rows) }}</span>
    </template>
    <template #cell-name="{ row }"><span translate="no">{{ plainText(row.name) }}</span></template>
    <template #cell-doubt="{ row }"><StateTag v-bind="words.AccessDoubt[row.doubt]" /></template>
    <template #row-actions="{ row }"><el-button link type="primary" @click.stop="openDialog([row])">{{ remedyOf(row) }}</el-button></template>
  </ListPage>
</template>

<style scoped>
.kept { margin-bottom: var(--gap-4); }
</style>
