<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { plainText, shortText, spanText } from '@/ui/format'
import { useAgain } from './again'

type Job = RowOf<'/api/jobs'>

const intervalText = (job: Job) => `每 ${job.everySeconds < 60 ? `${job.everySeconds} 秒` : spanText(job.everySeconds * 1_000)}`
const list = ref<{ reload: () => Promise<void> }>()
useAgain(5, () => list.value?.reload())

async function run(job: Job) {
  await perform(() => call('POST', `/api/jobs/${job.key}/run`), `已开始：${job.title}`)
  await list.value?.reload()
}
const menu = useMenuChoices()
</script>

<template>
  <ListPage ref="list" name="jobs" path="/api/jobs" row-key="key" :by-division="false" search-for="任务、失败原因" :row-title="row => row.title"
    :lead="({ counts, total }) => `${total} 项定时任务中，${counts.failed ? `${counts.failed} 项运行失败` : '无运行失败'}。错过的事项在下次运行时补办；提前运行不会重复处理。`"
    :looks="{ everySeconds: { label: '间隔', kind: 'text', text: intervalText }, millis: { none: '无' } }">
    <template v-if="menu.whole" #row-actions="{ row }">
      <el-button size="small" :disabled="row.state === 'running'" @click="run(row)">立即运行</el-button>
    </template>
    <template #drawer="{ row }">
      <el-descriptions :column="1" border size="small">
        <el-descriptions-item label="间隔">{{ intervalText(row) }}</el-descriptions-item>
        <el-descriptions-item label="上次运行">
          {{ row.startedAt ? shortText(row.startedAt) : '尚未运行' }} <span v-if="row.machine" class="code">{{ row.machine }}</span>
        </el-descriptions-item>
        <el-descriptions-item label="启动以来">运行 {{ row.runs }} 次，失败 {{ row.failures }} 次</el-descriptions-item>
        <el-descriptions-item label="最近失败">{{ row.faultAt ? shortText(row.faultAt) : '无' }}</el-descriptions-item>
        <el-descriptions-item v-if="row.fault" label="失败原因"><span class="code">{{ plainText(row.fault) }}</span></el-descriptions-item>
        <el-descriptions-item label="任务代号"><span class="code">{{ row.key }}</span> 联系技术支持时请一并提供。</el-descriptions-item>
      </el-descriptions>
    </template>
  </ListPage>
</template>
