<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { numberText, shortText } from '@/ui/format'

const id = String(useRoute().params.id)
const effects = {
  packets: '这些报文的原文无法查看、核对存证和转发。已据此得出的监测数据和判定不受影响；尚未得出的数据将向数采仪补取。损坏的内容原样保留，所在月份到期也不清理。',
  hours: '该数采仪相应日期的小时数据无法查看，也不再重新判定和统计；已有的判定和统计不变。损坏的内容原样保留。',
}
</script>

<template>
  <WorkflowPage :path="`/api/damaged-blocks/${id}`" topic="damaged-blocks" :title="block => block.name" :state="block => words.DamagedBlockState[block.state]"
    :looks="{ acknowledge: { primary: true } }"
    :facts="block => [
      ['种类', words.DamagedBlockKind[block.kind].word], ['月份', block.month], ['时段起', shortText(block.fromAt)], ['时段止', shortText(block.toAt)],
      ['报文条数', block.packets ? numberText(block.packets) : undefined], ['发现', shortText(block.foundAt)],
    ]">
    <template #texts="{ thing }">
      <div v-if="thing.state !== 'readable'" class="advice">
        <h3 class="gap-around">影响</h3>
        <p>{{ effects[thing.kind] }}</p>
        <h3 class="gap-around">处理办法</h3>
        <ol class="bulleted">
          <li>请机房或供货方检查服务器的磁盘；如有故障，请尽快更换。</li>
          <li>请将备份目录另存一份，以免损坏之前的恢复点到期被清理。</li>
          <li>如办案需使用这些数据，请将损坏之前的备份恢复到另一台机器上查看。请勿恢复到本机，否则此后的数据将全部丢失。</li>
          <li>点击“确认已处理”，填写检查结果和备份存放处，告警随后解除。</li>
        </ol>
      </div>
    </template>
  </WorkflowPage>
</template>
