<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, download, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import FileChoice from '@/ui/FileChoice.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction, showSuccess } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import FormEditor from './FormEditor.vue'

type Kind = Schemas['ReadTemplatesKind']
type Edition = Schemas['ReadTemplatesEdition']

/** The Word templates of the agency: upload a form, set up its blanks, read the sample, put in force. */
const load = useLoad(() => get('/api/paper-templates'))
const code = ref('ALL')
const searchText = ref('')
const faults = ref<string[]>([])
/** Counts uploads, so that the same file can be chosen again after it is corrected. */
const uploadCount = ref(0)
const viewedId = ref<string>()
const kinds = computed(() => load.data.value?.kinds ?? [])
const kind = computed(() => kinds.value.find(one => one.code === code.value))
const shownEdition = computed(() => kind.value?.editions.find(one => one.id === viewedId.value) ?? kind.value?.editions[0])
watch(code, () => { faults.value = [] })

const editionInForce = (one?: Kind) => one?.editions.find(edition => edition.inForce)
const stateOf = (one: Kind) =>
  editionInForce(one) ? `第${editionInForce(one)!.number}版` : one.takesGeneral && editionInForce(kinds.value[0]) ? '通用模板' : '内置'

async function showEdition(id: string) {
  viewedId.value = id
  await load.reload()
}

async function upload(file: File) {
  const form = new FormData()
  form.append('file', file)
  faults.value = []
  try {
    await showEdition((await call('POST', `/api/paper-templates/kinds/${code.value}`, form)).id)
    showSuccess('已识别表式中的填写项。请逐个核对，预览后再启用。')
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    faults.value = [...problem.errors.file ?? [problem.title]]
  }
  uploadCount.value++
}

async function toggleEdition(edition: Edition) {
  const verb = edition.inForce ? '停用' : '启用'
  if (!await confirmAction(`${verb}第${edition.number}版仅影响此后制作的文书，已制作的文书不变。`, verb)) return
  await perform(() => edition.inForce ? call('POST', `/api/paper-templates/${edition.id}/retire`) : call('POST', `/api/paper-templates/${edition.id}/enact`),
    `已${verb}`)
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <header>
        <PageTitle><small>{{ data.agency || '您的岗位不属于制作文书的生态环境局' }}</small></PageTitle>
        <el-button @click="$router.push('/paper-numbers')">文号登记簿</el-button>
      </header>
      <div v-if="kind" class="desk">
        <nav class="card" aria-label="文书种类">
          <el-input v-model="searchText" clearable placeholder="查找文书" aria-label="查找文书" />
          <button v-for="one in kinds.filter(each => each.name.includes(searchText))" :key="one.code" type="button" :aria-pressed="one.code === code"
            @click="code = one.code">
            {{ one.name }}<span class="hint">{{ stateOf(one) }}</span>
          </button>
        </nav>
        <section class="card">
          <h2>{{ kind.name }}</h2>
          <div class="in-row gap-around">
            上传省级或本局表式（.docx，不超过 2 MB），空白处无需修改
            <FileChoice id="template-file" :key="uploadCount" accept=".docx,.doc,.wps,.docm" @chosen="upload" />
            <button type="button" class="as-link" @click="perform(() => download(`/api/paper-templates/kinds/${code}/docx`))">下载现行模板</button>
          </div>
          <div v-if="faults.length" class="faults box-refused fault gap-below" role="alert">
            <b>未保存，请修改后再上传：</b>
            <ul class="bulleted"><li v-for="fault in faults" :key="fault">{{ plainText(fault) }}</li></ul>
          </div>
          <p v-if="!kind.editions.length" class="hint">尚未上传，当前使用{{ stateOf(kind) === '内置' ? '内置版式（GB/T 9704）' : '通用模板' }}。</p>
          <table v-else class="ruled">
            <thead><tr><th scope="col">版本</th><th scope="col">上传</th><th scope="col">状态</th><th scope="col">操作</th></tr></thead>
            <tbody>
              <tr v-for="edition in kind.editions" :key="edition.id">
                <td><button type="button" class="as-link" @click="viewedId = edition.id">第{{ edition.number }}版</button> {{ plainText(edition.fileName) }}</td>
                <td>{{ edition.uploadedByName }} {{ shortText(edition.uploadedAt) }}</td>
                <td>
                  <StateTag v-if="edition.inForce" word="使用中" tone="good" :title="`${edition.putByName} ${shortText(edition.putAt!)} 启用`" />
                  <StateTag v-else :word="edition.putAt ? '已停用' : '未启用'" :tone="edition.putAt ? 'paused' : 'near'" />
                </td>
                <td class="ways">
                  <button type="button" class="as-link" @click="perform(() => download(`/api/paper-templates/${edition.id}/docx`))">原文件</button>
                  <el-button size="small" :type="edition.inForce ? 'default' : 'primary'"
                    @click="toggleEdition(edition)">{{ edition.inForce ? '停用' : '启用' }}</el-button>
                </td>
              </tr>
            </tbody>
          </table>
          <template v-if="shownEdition">
            <h3 class="subheading">
              第{{ shownEdition.number }}版
              <span class="hint">{{ shownEdition.putAt ? '该版本曾经启用，修改将另存为新版本' : '修改自动保存，启用后生效' }}。每页左上角留给核验码。</span>
            </h3>
            <FormEditor :id="shownEdition.id" :key="code" :is-record="!kind.takesGeneral" @saved="showEdition" />
          </template>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; flex-wrap: wrap; align-items: center; margin-bottom: var(--gap-3); }
h1 { flex: 1; } h1 small, h3 .hint { color: var(--ink-2); font-size: 13px; font-weight: 400; }
.desk { display: grid; grid-template-columns: 220px minmax(0, 1fr); gap: var(--gap-3); align-items: start; }
nav { max-height: 78vh; overflow-y: auto; } nav .el-input { margin-bottom: var(--gap-2); }
nav button {
  display: flex; justify-content: space-between; gap: var(--gap-2); width: 100%; padding: 6px 8px; border: 0; border-radius: var(--radius);
  background: none; color: inherit; font: inherit; text-align: left; cursor: pointer;
}
nav button[aria-pressed=true] { background: #e8f1ec; font-weight: 600; } nav .hint { flex: none; font-weight: 400; }
.ways .as-link { margin-right: var(--gap-3); }
@media (max-width: 900px) { .desk { grid-template-columns: minmax(0, 1fr); } nav { max-height: 30vh; } }
</style>
