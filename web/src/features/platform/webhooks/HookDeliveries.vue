<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { tabsOf } from '@/ui/list/columns'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText, shortText } from '@/ui/format'

/** Lists the events sent to one system and the result of each delivery. */
const props = defineProps<{ id: string, active: boolean, wordOf: (kind: string) => string }>()
const [state, page] = [ref('all'), ref(1)]
const load = useFollowingLoad(() => get(`/api/webhooks/${props.id}/deliveries`, { state: state.value === 'all' ? undefined : state.value, page: page.value }))
useLive('webhooks', () => void load.reload())
const tabs = computed(() => tabsOf(words.WebhookDeliveryState).map(tab => ({ ...tab, count: load.data.value?.counts?.[tab.key] ?? 0 })))

async function resend(delivery: string) {
  await perform(() => call('POST', `/api/webhooks/${props.id}/deliveries/${delivery}/resend`), '已排入待发')
  await load.reload()
}
</script>

<template>
  <section class="gap-above">
    <h3>推送记录</h3>
    <LoadState :load="load">
      <template #default="{ data }">
        <div class="shares" aria-hidden="true"><i v-for="tab in tabs" :key="tab.key" :class="tab.key" :style="{ flexGrow: tab.count }" /></div>
        <el-radio-group v-model="state" size="small" aria-label="推送状态" @change="page = 1">
          <el-radio-button value="all">全部</el-radio-button>
          <el-radio-button v-for="tab in tabs" :key="tab.key" :value="tab.key">{{ tab.word }} {{ numberText(tab.count) }}</el-radio-button>
        </el-radio-group>
        <el-table :data="[...data.items]" row-key="id" empty-text="暂无记录。可点击“发送测试”进行测试；记录保留30天。">
          <TableColumn v-slot="{ row }" :of="data.items" type="expand" label="内容" width="60">
            <pre>{{ JSON.stringify(JSON.parse(row.body), undefined, 2) }}</pre>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data.items" label="时间" width="160">{{ shortText(row.madeAt) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data.items" label="事件" width="130">{{ row.kind === 'webhook' ? '测试' : wordOf(row.kind) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data.items" label="状态" width="90"><StateTag v-bind="words.WebhookDeliveryState[row.state]" /></TableColumn>
          <TableColumn v-slot="{ row }" :of="data.items" label="结果" min-width="200">
            {{ row.outcome ?? '按次序等待' }}
            <span v-if="row.attempts > 1" class="hint">（第{{ row.attempts }}次）</span>
            <span v-if="row.nextAt && row.attempts" class="hint">{{ shortText(row.nextAt) }} 重试</span>
          </TableColumn>
          <TableColumn v-if="active" v-slot="{ row }" :of="data.items" label="操作" width="90">
            <button v-if="row.state !== 'waiting' || row.attempts" type="button" class="as-link" @click="resend(row.id)">
              {{ row.state === 'waiting' ? '立即重试' : '重发' }}
            </button>
          </TableColumn>
        </el-table>
        <el-pagination v-model:current-page="page" :total="data.total" :page-size="data.size" layout="prev, pager, next" hide-on-single-page />
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.shares { display: flex; height: 8px; margin: var(--gap-2) 0; overflow: hidden; background: var(--line); border-radius: var(--radius); }
.waiting { background: var(--alarm-blue); } .delivered { background: var(--in-time); } .failed { background: var(--overdue); }
.el-table { margin: var(--gap-2) 0; }
pre { margin: 0 var(--gap-4); font: 12px/1.5 var(--mono); white-space: pre-wrap; word-break: break-all; }
</style>
