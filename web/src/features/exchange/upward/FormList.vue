<script setup lang="ts">
import { computed, onActivated, ref } from 'vue'
import { useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import FormColumns from './FormColumns.vue'
import FormPreview from './FormPreview.vue'

/** The forms in which a bureau reports: Excel forms that came empty from above, and the columns that upper platforms import. */
const session = useSession()
const load = useLoad(() => get('/api/upward-forms'))
onActivated(() => load.reload())
const router = useRouter()
const openSetUp = (added: unknown) => router.push({ path: `/upward-forms/${(added as { id: string }).id}`, query: { setUp: 'true' } })
const isAddOpen = ref(false)
const initial = ref({})
function uploadColumns({ name, subject, dateFormat, example }: { name: string, subject: string, dateFormat?: string, example?: boolean }) {
  initial.value = { name: example ? '' : name, subject, dateFormat }
  isAddOpen.value = true
}
const overrides = computed<FieldOverrides>(() => ({
  subject: { kind: 'choice', choices: Object.fromEntries(load.data.value?.subjects.map(one => [one, one]) ?? []) },
  dateFormat: { kind: 'choice', choices: { 'yyyy-MM-dd': '2026-01-31', 'yyyy/MM/dd': '2026/01/31', 'yyyyMMdd': '20260131' } },
}))
</script>

<template>
  <article class="card forms">
    <header>
      <PageTitle />
      <RequestButton path="/api/upward-forms/workbooks" word="添加报表" permission="fillForms" next="系统按表头建议各格的取数，核对后每期自动填写。" @done="openSetUp" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <h2 class="gap-above">上级下发的表格</h2>
        <p v-if="!data.workbooks.length" class="hint">暂无表格。点击“添加报表”，原样上传上级的空白Excel表格，此后每期可直接下载填好的表格。</p>
        <p v-for="form in data.workbooks" :key="form.id" class="workbook">
          <RouterLink :to="`/upward-forms/${form.id}`"><b>{{ plainText(form.name) }}</b></RouterLink>
          <span class="hint">{{ words.Rhythm[form.rhythm].word }}报送，第{{ form.edition }}版{{ form.mine ? '' : '，由上级设置' }}</span>
        </p>
        <h2 class="gap-above">导入上级平台的报表</h2>
        <p class="hint">
          用于分批上报并接收回执。下载一张报表，按本省平台的模板修改列名、代码和必填项后上传。
          <template v-if="session.may('readPublicity')">处罚决定的双公示在<RouterLink to="/credit-batches">信用报送</RouterLink>办理。</template>
        </p>
        <details v-for="form in data.forms" :key="form.name">
          <summary>
            <b>{{ plainText(form.name) }}</b> <StateTag v-if="form.example" word="示例" tone="near" />
            <span class="hint">{{ form.subject }}，{{ form.columns.length }} 列，第{{ form.edition }}版{{ form.since ? `，自 ${form.since} 起报` : '' }}</span>
          </summary>
          <p>
            依据：{{ plainText(form.source) }}
            <el-button size="small" @click="perform(() => download('/api/upward-forms/sheet', { name: form.name }))">下载该报表</el-button>
            <el-button v-if="session.may('reportUpward')" size="small" @click="uploadColumns(form)">上传改好的列</el-button>
          </p>
          <FormColumns :form="form" />
        </details>
      </template>
    </LoadState>
    <RequestForm v-if="isAddOpen" v-model:open="isAddOpen" path="/api/upward-forms" title="上传改好的列" verb="保存报表" :overrides="overrides" :initial="initial"
      next="已定稿的批次仍使用原版本。" @done="load.reload()">
      <template #default="{ body }"><FormPreview :body="body" /></template>
    </RequestForm>
  </article>
</template>

<style scoped>
header { display: flex; justify-content: space-between; align-items: center; }
.forms p { margin: var(--gap-2) 0; }
.workbook { padding-top: var(--gap-2); border-top: 1px solid var(--line); } .workbook span { margin-left: var(--gap-2); }
details { padding: var(--gap-3) 0; border-top: 1px solid var(--line); } summary span { margin-left: var(--gap-2); }
</style>
