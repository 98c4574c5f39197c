<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { perform, useBusy } from '@/ui/feedback'
import PacketAnatomy from './PacketAnatomy.vue'
import PacketTable from './PacketTable.vue'
import type { InspectedPacket } from './packet'

type Choice = Schemas['QueryReadingsSourceChoice']

const text = ref('')
const inspection = ref<InspectedPacket>()
const { busy, run } = useBusy()
const choices = ref<Choice[]>([])
const monitor = ref<string>()
const inputMode = ref<'paste' | 'stored'>('paste')
const sample = [
  '##0436QN=20260701083000123;ST=31;CN=2011;PW=123456;MN=010000A8900016F000169DC0;Flag=5;CP=&&DataTime=20260701083000;',
  'a21026-Rtd=21.35,a21026-ZsRtd=28.59,a21026-Flag=N;a21002-Rtd=35.1,a21002-ZsRtd=47.0,a21002-Flag=N;a34013-Rtd=4.2,a34013-ZsRtd=5.6,a34013-Flag=N;',
  'a19001-Rtd=9.8,a19001-Flag=N;a01011-Rtd=12.40,a01011-Flag=N;a01012-Rtd=52.3,a01012-Flag=N;a01014-Rtd=11.2,a01014-Flag=N;',
  'a01013-Rtd=-0.152,a01013-Flag=N;a00000-Rtd=78.5,a00000-Flag=N&&DEC1',
].join('')

async function inspect() {
  inspection.value = await run(() => call('POST', '/api/packets/inspect', { text: text.value }))
}
async function searchLoggers(q: string) {
  choices.value = (await perform(() => get('/api/readings/sources', { q }))) ?? []
}
void searchLoggers('')
</script>

<template>
  <section class="page">
    <header class="head">
      <PageTitle />
      <el-radio-group v-model="inputMode" aria-label="检查方式">
        <el-radio-button value="paste">粘贴报文</el-radio-button>
        <el-radio-button value="stored">已存报文</el-radio-button>
      </el-radio-group>
    </header>
    <template v-if="inputMode === 'paste'">
      <el-input v-model="text" type="textarea" :rows="5" placeholder="粘贴一条或多条 HJ 212 报文，从 ## 开始；也可仅粘贴数据段" aria-label="报文" />
      <p class="acts gap-around">
        <el-button type="primary" :loading="busy" :disabled="!text.trim()" @click="inspect">检查</el-button>
        <el-button @click="text = sample">填入示例</el-button>
      </p>
      <p v-if="inspection?.monitorName" class="quiet muted">属于已登记的数采仪：{{ inspection.monitorName }}</p>
      <PacketAnatomy v-for="(report, index) in inspection?.reports ?? []" :key="index" :report="report" />
      <p v-if="!inspection" class="quiet muted">逐字段说明含义、单位与问题：长度、校验、字段、后缀、时间、数值范围，每个问题给出代码和处理办法。三个版本（2005、2017、2025）自动识别。</p>
    </template>
    <template v-else>
      <el-select v-model="monitor" filterable remote :remote-method="searchLoggers" placeholder="选择数采仪：企业、排放口或 MN" aria-label="数采仪" class="choose">
        <el-option v-for="choice in choices" :key="`${choice.monitorId}-${choice.outlet}`" :value="choice.monitorId"
          :label="`${choice.enterprise} ${choice.outlet}`" />
      </el-select>
      <PacketTable v-if="monitor" :key="monitor" :monitor="monitor" />
      <p v-else class="quiet muted">选择一台数采仪，查看其上报的全部报文。</p>
    </template>
  </section>
</template>

<style scoped>
.page { padding: var(--gap-3) 0; }
.head { display: flex; gap: var(--gap-4); align-items: center; margin-bottom: var(--gap-3); }
.choose { width: 420px; margin-bottom: var(--gap-3); }
</style>
