<script setup lang="ts">
import { ref } from 'vue'
import type { RowOf } from '@/api/served'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import RequestForm from '@/ui/RequestForm.vue'

type Recusal = RowOf<'/api/recusals'>

const list = ref<{ reload: () => Promise<void> }>()
const isEndOpen = ref(false)
const chosenRecusal = ref<Recusal>()

function openEnd(row: Recusal) { chosenRecusal.value = row; isEndOpen.value = true }
</script>

<template>
  <ListPage ref="list" name="recusals" path="/api/recusals" search-for="企业、人员、利害关系" :by-division="false"
    :lead="({ counts }) => `${counts.open ?? 0} 项回避有效。派发任务时，已申报回避的人员不能承办该企业的任务。`"
    :shows="['target', 'state', 'personName', 'reason', 'declaredAt', 'endedAt']"
    :empty="{ title: '暂无回避申报', detail: '如本人、近亲属在企业任职或与其有经济往来，请在派发前申报。申报后不再向您派发该企业的任务（生态环境行政处罚办法第六条）。' }">
    <template #actions="{ reload }"><RequestButton path="/api/recusals" word="申报回避" verb="申报" @done="reload" /></template>
    <template #row-actions="{ row }">
      <button v-if="row.mine && !row.endedAt" type="button" class="as-link" @click="openEnd(row)">解除</button>
      <span v-else class="hint">无</span>
    </template>
  </ListPage>
  <RequestForm v-if="chosenRecusal" v-model:open="isEndOpen" :path="`/api/recusals/${chosenRecusal.id}/end`" title="解除回避" verb="解除"
    :extra-body="{ version: chosenRecusal.version }" @done="list?.reload()" />
</template>
