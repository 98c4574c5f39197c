<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import MeasurementTable from '@/features/monitoring/measurements/MeasurementTable.vue'
import { figure } from '@/features/monitoring/verdicts/verdict'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import ActionButtons from '@/ui/ActionButtons.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import NamePicker from '@/ui/NamePicker.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, unitText } from '@/ui/format'
import { sampleStates, taskStates, type SampleView } from './sampler'

const session = useSession()
const page = usePage(() => load.data.value && `${load.data.value.sampler.enterpriseName} 采样器`)
const id = page.param('id')
const load = useLoad(() => get(`/api/samplers/${id}`))
useLive('samplers', () => void load.reload())

/** For each custody step, its API path and the description of its effect that the dialog shows. */
const custodySteps: Record<string, { path: 'take' | 'hand-over' | 'receive' | 'result' | 'discard', brings: string }> = {
  take: { path: 'take', brings: '取出样品、加封，填写封条号并拍照。' },
  handOver: { path: 'hand-over', brings: '填写接样人，样品仍处于已取走。' },
  receive: { path: 'receive', brings: '核对封条号；与取样时不一致时须说明原因。' },
  result: { path: 'result', brings: '结果将显示在对应的超标判定上。' },
  discard: { path: 'discard', brings: '样品不再使用，请填写原因。' },
}

const isOrderOpen = ref(false)
const order = ref({ reason: '', factor: 'w01018' })
const isStepOpen = ref(false)
const step = ref('take')
const chosenSample = ref<SampleView>()
const blank = () => ({ sealNo: '', to: '', note: '', resultValue: null as number | null, resultUnit: 'mg/L', reportNo: '' })
const model = ref(blank())
const photos = ref<StoredFile[]>([])
function openStep(sample: SampleView, act: string) {
  [chosenSample.value, step.value, model.value, photos.value, isStepOpen.value] = [sample, act, blank(), [], true]
}
const save = () =>
  call('POST', `/api/samplers/samples/${chosenSample.value!.id}/${custodySteps[step.value]!.path}`, {
    version: chosenSample.value!.version, ...model.value, fileIds: photos.value.map(file => file.id),
  })
const stepLabel = computed(() => chosenSample.value?.next.find(one => one.act === step.value)?.word ?? '')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="sampler">
        <header class="card head">
          <div>
            <h1>{{ plainText(data.sampler.enterpriseName) }} {{ data.sampler.outletName }}</h1>
            <p class="hint">
              {{ plainText(data.sampler.name) }} · {{ data.sampler.bottles }} 瓶，每瓶 {{ data.sampler.volumeMl }} 毫升 ·
              超标自动留样{{ data.sampler.automatic ? '已开启' : '已关闭' }} · MN {{ data.sampler.mn }}
            </p>
          </div>
          <el-button v-if="session.may('checkOrders')" type="primary" :disabled="data.filling" @click="isOrderOpen = true">
            {{ data.filling ? '正在留样' : '下达留样' }}
          </el-button>
        </header>
        <section class="card">
          <h2 class="gap-below">留样瓶</h2>
          <ul class="bottles">
            <li v-for="bottle in data.bottles" :key="bottle.vaseNo" :class="bottle.state ?? 'empty'"
              :title="bottle.state ? sampleStates[bottle.state].word : '空瓶'">
              <b>{{ bottle.vaseNo }}</b>
              <span>{{ bottle.state ? (bottle.state === 'expired' ? '过期' : '在瓶') : '空' }}</span>
            </li>
          </ul>
        </section>
        <section class="card">
          <h2 class="gap-below">样品与流转</h2>
          <p v-if="!data.samples.length" class="hint">尚未留样。</p>
          <article v-for="sample in data.samples" :key="sample.id" class="sample">
            <div class="line">
              <span>
                <b>{{ sample.number }}</b> <StateTag v-bind="sampleStates[sample.state]" /> {{ sample.vaseNo }}
                号瓶<template v-if="sample.factorName">，{{ sample.factorName }}<template v-if="sample.value !== null && sample.value !== undefined"> 自动监测
                    {{ figure(sample.value) }} {{ unitText(sample.unit) }}</template></template>
              </span>
              <ActionButtons :acts="actionButtons(sample.next)" size="small" @act="key => openStep(sample, key)" />
            </div>
            <p class="hint">
              <DateTimeText :value="sample.sampledAt" /> 采，保存至 <DateTimeText :value="sample.keepsUntil" />
              <template v-if="sample.verdictId"> · <RouterLink :to="`/verdicts/${sample.verdictId}`">对应的超标判定</RouterLink></template>
            </p>
            <p v-if="sample.reportNo">检测结果 <b>{{ sample.resultValue }} {{ sample.resultUnit }}</b>，报告 {{ plainText(sample.reportNo) }}</p>
            <MeasurementTable v-if="sample.reportNo" :origin="{ kind: 'samplerBottle', id: sample.id }" />
            <ol class="steps">
              <li v-for="one in sample.custody" :key="one.at + one.act">
                <DateTimeText :value="one.at" /> {{ plainText(one.by) }}：{{ one.act }}<template v-if="one.to">，交 {{ plainText(one.to) }}</template>
                <template v-if="one.sealNo">，封条 {{ plainText(one.sealNo) }}</template>
                <span v-if="one.note" class="hint">（{{ plainText(one.note) }}）</span> <a v-for="file in one.files" :key="file.id"
                  :href="`/api/files/${file.id}`" target="_blank">
                  {{ plainText(file.name) }}
                </a>
              </li>
            </ol>
          </article>
        </section>
        <section class="card">
          <h2 class="gap-below">留样指令</h2>
          <el-table :data="data.tasks" size="small" empty-text="尚未下达留样">
            <TableColumn v-slot="{ row }" :of="data.tasks" label="时间" width="130"><DateTimeText :value="row.requestedAt" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.tasks" label="状态" width="100"><StateTag v-bind="taskStates[row.state]" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.tasks" label="来源" width="110">
              {{ row.kind === 'exceedance' ? '超标自动' : plainText(row.requestedBy) }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.tasks" label="原因" min-width="260">
              <RouterLink v-if="row.verdictId" :to="`/verdicts/${row.verdictId}`">{{ row.why }}</RouterLink>
              <template v-else>{{ plainText(row.why) }}</template>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.tasks" label="结果" min-width="240">{{ row.outcome || '等待采样器应答' }}</TableColumn>
          </el-table>
        </section>
      </div>
      <ActionDialog v-model="order" v-model:open="isOrderOpen" title="下达留样" verb="下达" next="命令发送给数采仪，采样器留样后上报瓶号；样品须在保存期届满前取走。"
        :save="() => call('POST', `/api/samplers/${id}/order`, order)" @done="load.reload()">
        <FormField v-slot="{ id: field }" field="reason" label="原因" required>
          <el-input :id="field" v-model="order.reason" type="textarea" :rows="2" placeholder="例如：群众举报夜间排水异常" />
        </FormField>
        <FormField v-slot="{ id: field }" field="factor" label="关注因子">
          <el-select :id="field" v-model="order.factor">
            <el-option value="w01018" label="化学需氧量" />
            <el-option value="w21003" label="氨氮" />
            <el-option value="w21011" label="总磷" />
            <el-option value="w21001" label="总氮" />
          </el-select>
        </FormField>
      </ActionDialog>
      <ActionDialog v-model="model" v-model:open="isStepOpen" :title="`${stepLabel}：${chosenSample?.number ?? ''}`" :verb="stepLabel"
        :next="custodySteps[step]?.brings" :save="save"
        @done="load.reload()">
        <FormField v-if="step === 'take' || step === 'receive'" v-slot="{ id: field }" field="sealNo" label="封条号" required>
          <el-input :id="field" v-model="model.sealNo" />
        </FormField>
        <FormField v-if="step === 'handOver'" v-slot="{ id: field }" field="to" label="接样人" required>
          <NamePicker :id="field" v-model="model.to" picks="person" />
        </FormField>
        <template v-if="step === 'result'">
          <FormField v-slot="{ id: field }" field="resultValue" label="检测结果" required>
            <el-input-number :id="field" v-model="model.resultValue" :min="0" :controls="false" />
          </FormField>
          <FormField v-slot="{ id: field }" field="resultUnit" label="单位" required><el-input :id="field" v-model="model.resultUnit" /></FormField>
          <FormField v-slot="{ id: field }" field="reportNo" label="报告编号" required><el-input :id="field" v-model="model.reportNo" /></FormField>
        </template>
        <FormField v-slot="{ id: field }" field="note" :label="step === 'discard' ? '原因' : '备注'" :required="step === 'discard'">
          <el-input :id="field" v-model="model.note" type="textarea" :rows="2" />
        </FormField>
        <FormField v-slot="{ id: field }" field="fileIds" label="照片、附件"><FileUpload :id="field" v-model="photos" /></FormField>
      </ActionDialog>
    </template>
  </LoadState>
</template>

<style scoped>
.sampler { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
.head, .line { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; gap: var(--gap-3); }
.bottles { list-style: none; display: grid; grid-template-columns: repeat(auto-fill, minmax(64px, 1fr)); gap: var(--gap-2); margin: 0; padding: 0; }
.bottles li {
  display: flex; flex-direction: column; align-items: center; padding: 6px 0; border: 1px solid var(--line);
  border-radius: var(--radius); font-size: 12px;
}
.bottles li.full { border-color: var(--accent); background: var(--accent-soft); }
.bottles li.expired { border-color: var(--overdue); color: var(--overdue-text); }
.sample { padding: var(--gap-3) 0; border-top: 1px solid var(--line); }
.sample:first-of-type { border-top: none; }
.steps { margin: 4px 0 0; padding-left: 20px; line-height: 1.9; font-size: 13px; }
</style>
