<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call } from '@/api/client'
import type { RowOf, StoredFile } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import { answerText, asked } from '@/ui/answers'
import FileLinks from '@/ui/FileLinks.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { dateText, fullText, plainText } from '@/ui/format'

/** One self-check: its problems first, then all answers. */
type Audit = RowOf<'/api/self-audits'>
const id = String(useRoute().params.id)
const life = ref<{ reload: () => Promise<void> }>()
const open = ref(false)
const version = ref(0)
const problems = ref<Audit['problems']>([])
const model = ref({ itemId: '', mended: '', files: [] as StoredFile[] })
const openProblems = computed(() => problems.value.filter(one => !one.mended))

function openFixDialog(file: { thing: Audit, version: number }) {
  [version.value, problems.value] = [file.version, file.thing.problems]
  model.value = { itemId: openProblems.value[0]?.itemId ?? '', mended: '', files: [] }
  open.value = true
}
const save = () => call('POST', `/api/self-audits/${id}/mend`,
  { version: version.value, itemId: model.value.itemId, mended: model.value.mended, fileIds: model.value.files.map(file => file.id) })
</script>

<template>
  <WorkflowPage ref="life" :path="`/api/self-audits/${id}`" topic="self-audits" :title="it => it.title" :subtitle="it => it.enterpriseName"
    :state="it => words.AuditState[it.state]" :due="it => it.mendBy ?? undefined" :looks="{ mend: { primary: true } }"
    :facts="it => [['填表人', it.madeBy], ['自查时间', fullText(it.madeAt)]]" @act="(_, file) => openFixDialog(file)">
    <template #default="{ thing }">
      <template v-if="thing.problems.length">
        <h3>发现的问题</h3>
        <ul class="problems">
          <li v-for="one in thing.problems" :key="one.itemId">
            <StateTag :word="one.mended ? '已整改' : '待整改'" :tone="one.mended ? 'good' : 'near'" /> <b>{{ one.question }}</b>
            <p>{{ plainText(one.found) }}</p>
            <p v-if="one.mended">
              {{ dateText(one.mendedAt!) }} 整改：{{ plainText(one.mended) }}
              <FileLinks :ids="one.fileIds" />
            </p>
          </li>
        </ul>
      </template>
      <h3>全部作答</h3>
      <dl>
        <template v-for="{ question, answer } in asked(thing.form, thing.answers)" :key="question.id">
          <dt>{{ question.question }}</dt><dd>{{ answer?.answer ? answerText(question, answer.answer) : '未答' }}</dd>
        </template>
      </dl>
    </template>
  </WorkflowPage>
  <ActionDialog v-model="model" v-model:open="open" title="登记整改" verb="登记整改" :save="save" @done="life?.reload()">
    <FormField v-slot="{ id: control }" field="itemId" label="问题" required>
      <el-select :id="control" v-model="model.itemId"><el-option v-for="one in openProblems" :key="one.itemId" :value="one.itemId"
        :label="one.question" /></el-select>
    </FormField>
    <FormField v-slot="{ id: control }" field="mended" label="整改情况" required>
      <el-input :id="control" v-model="model.mended" type="textarea" :rows="3" maxlength="1000" />
    </FormField>
    <FormField v-slot="{ id: control }" field="fileIds" label="附件" hint="整改前后的照片、单据。"><FileUpload :id="control" v-model="model.files" /></FormField>
  </ActionDialog>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); font-size: 15px; }
.problems { margin: 0; padding: 0; list-style: none; }
.problems li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.problems p { margin: 4px 0 0; white-space: pre-wrap; }
dl { display: grid; grid-template-columns: minmax(0, 1fr) max-content; margin: 0; }
dt, dd { margin: 0; padding: 6px 0; border-top: 1px solid var(--line); } dd { padding-left: var(--gap-4); }
</style>
