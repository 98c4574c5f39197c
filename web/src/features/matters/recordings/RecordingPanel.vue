<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import RequestButton from '@/ui/RequestButton.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { minuteText, plainText } from '@/ui/format'
import RecordingBar from './RecordingBar.vue'
import RecordingFile from './RecordingFile.vue'
import RecordingSender from './RecordingSender.vue'

/** The body-camera and drone files attached to a record, compared with the record's times. */
const props = defineProps<{ record: string }>()
const load = useLoad(() => get(`/api/inspections/${props.record}/recordings`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="recordings">
        <p>
          <StateTag v-bind="words.FilmingState[data.state]" />
          <template v-if="data.state === 'missing'">
            应上传执法记录仪录像{{ data.dueAt ? `（${minuteText(data.dueAt)} 前）` : '' }}；如未摄录，应说明原因。
          </template>
          <template v-if="data.coverage.percent !== null">
            音像文件覆盖检查时间的 {{ data.coverage.percent }}%{{ data.coverage.mismatches.length ? '' : '，与笔录相符' }}。
          </template>
        </p>
        <RecordingBar :beside="data" />
        <ul v-if="data.coverage.mismatches.length">
          <li v-for="(one, at) in data.coverage.mismatches" :key="at"><StateTag v-bind="words.MismatchKind[one.kind]" /> {{ plainText(one.sentence) }}</li>
        </ul>
        <p v-for="one in data.notes" :key="one.id">
          说明：{{ plainText(one.reason) }} <span class="hint">{{ plainText(one.byName) }} {{ minuteText(one.at) }}</span>
        </p>
        <ul v-if="data.files.length">
          <RecordingFile v-for="file in data.files" :key="file.id" :file="file" :may-change="data.mayAdd" @changed="load.reload()" />
        </ul>
        <RecordingSender v-if="data.mayAdd" :record="record" @added="load.reload()">
          <RequestButton :path="`/api/inspections/${record}/recordings/notes`" word="说明原因" title="说明音像记录情况" verb="提交" secondary
            next="说明附在笔录旁并存证，提交后不能修改，可再作说明。" @done="load.reload()" />
        </RecordingSender>
        <p v-if="data.files.length" class="hint">
          允许开始晚 {{ data.rule.lateStartMinutes }} 分钟、结束早 {{ data.rule.earlyEndMinutes }} 分钟、中断 {{ data.rule.longestBreakMinutes }} 分钟；检查结束后
          {{ data.rule.storeWithinHours }} 小时内存储；{{ data.placed ? `距现场 ${data.rule.fromSiteMetres} 米以内` : '笔录未定位，未比对位置' }}。
          依据：{{ data.document }}{{ data.trust === 'memory' ? '，数值未与原文核对' : '' }}。
        </p>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.recordings { display: flex; flex-direction: column; gap: var(--gap-3); overflow-wrap: anywhere; }
ul { display: flex; flex-direction: column; gap: var(--gap-1); margin: 0; padding: 0; list-style: none; }
</style>
