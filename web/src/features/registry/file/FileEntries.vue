<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText, today } from '@/ui/format'
import EntryEdit from './EntryEdit.vue'
import { answerText, entryTable, groupsOf, type Entry, type EntryKind } from './entries'

/** The file's entries, part by part. Where origins disagree, their entries are shown side by side. */
const props = defineProps<{ source: string, sourceKind: string, entries: readonly Entry[], editable: boolean, past?: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const session = useSession()
/** An enterprise may edit only the entries that it supplied itself. */
const mayEdit = (entry: Entry) => session.may('editSources') || entry.originCode === 'enterprise'
const load = useLoad(entryTable)
/** A camera's status is known only for today, not for past days. */
const cameras = useLoad(async () => (!props.past && props.entries.some(entry => entry.kind === 'camera') ? get(`/api/sources/${props.source}/cameras`) : []))
watch(() => props.entries, () => void cameras.reload())
function cameraTag(entry: Entry) {
  if (props.past || entry.kind !== 'camera' || !entry.counts || (entry.until !== null && entry.until < today())) return undefined
  const state = cameras.data.value?.find(camera => camera.id === entry.id)
  return !state ? { word: '未接入', tone: 'paused' as const, title: '未填写地址，或地址不在管理员设置的摄像机网段内' }
    : state.condition === 'silent' ? { word: `${shortText(state.since)} 起无应答`, tone: 'bad' as const, title: state.fault }
    : { ...words.CameraCondition[state.condition], title: state.detail || `自 ${shortText(state.since)}` }
}
const editTarget = shallowRef<{ kind: EntryKind, entry?: Entry }>()
const entryToRemove = shallowRef<Entry>()
const isRemoveOpen = computed({ get: () => entryToRemove.value !== undefined, set: on => { if (!on) entryToRemove.value = undefined } })
const kindToAdd = ref('')

const entriesOf = (kind: EntryKind) => props.entries.filter(entry => entry.kind === kind.code)
const shownFields = (kind: EntryKind) => kind.fields.filter(field => entriesOf(kind).some(entry => entry.answers[field.code]))
const renewalTag = (entry: Entry) => (entry.renewBy === null || (entry.until !== null && entry.until < today()) ? undefined
  : entry.renewBy < today() ? { word: `应在 ${entry.renewBy} 前续期`, tone: 'bad' as const }
  : entry.renewBy < today(90) ? { word: `${entry.renewBy} 前续期`, tone: 'near' as const }
  : undefined)

function add(kind: EntryKind) { editTarget.value = { kind }; kindToAdd.value = '' }
function onSaved() { editTarget.value = undefined; emit('changed') }
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <section v-for="[group, kinds] in groupsOf(data, sourceKind, entries)" :key="group" class="card gap-below" :aria-label="group">
        <header>
          <h2>{{ group }}</h2>
          <el-select v-if="editable" v-model="kindToAdd" placeholder="新增" :aria-label="`新增${group}`" size="small"
            @change="(code: string) => add(kinds.find(kind => kind.code === code)!)" :options="kinds" :props="{ value: 'code', label: 'name' }" />
        </header>
        <p v-if="kinds.every(kind => !entriesOf(kind).length)" class="hint">尚未登记：{{ kinds.map(kind => kind.name).join('、') }}。</p>
        <template v-for="kind in kinds" :key="kind.code">
          <div v-if="entriesOf(kind).length" class="wide">
            <h3 class="subheading">{{ kind.name }}</h3>
            <table class="plain">
              <thead>
                <tr>
                  <th v-for="field in shownFields(kind)" :key="field.code">{{ field.name }}</th>
                  <th>来源</th><th>有效</th><th><span class="only-read">操作</span></th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="entry in entriesOf(kind)" :key="entry.id" :class="{ beside: !entry.counts, over: entry.until !== null && entry.until < today() }">
                  <td v-for="field in shownFields(kind)" :key="field.code" :class="{ differs: entry.differs.includes(field.code) }">
                    <a v-if="field.type === 'url' && entry.answers[field.code]?.startsWith('http')" :href="entry.answers[field.code]" target="_blank"
                      rel="noreferrer">打开</a>
                    <RouterLink v-else-if="entry.bodies[field.code] && session.may('readPeople')" :to="`/third-parties/${entry.bodies[field.code]}`">
                      {{ plainText(answerText(field, entry.answers)) }}</RouterLink>
                    <template v-else>{{ plainText(answerText(field, entry.answers)) || '未填' }}</template>
                  </td>
                  <td :title="`${entry.by} ${dayText(entry.since)} 登记`">{{ entry.origin }}<small v-if="!entry.counts">，未采用</small></td>
                  <td>
                    <StateTag v-if="renewalTag(entry)" v-bind="renewalTag(entry)!" :title="entry.article ?? ''" />
                    <StateTag v-else-if="cameraTag(entry)" v-bind="cameraTag(entry)!" />
                    <template v-else>{{ entry.until ? `至 ${dayText(entry.until)}` : entry.from ? `${dayText(entry.from)} 起` : '现行' }}</template>
                  </td>
                  <td class="acts">
                    <a v-for="file in entry.files" :key="file.id" :href="`/api/files/${file.id}`" :download="file.name">{{ plainText(file.name) }}</a>
                    <RouterLink v-if="cameraTag(entry) && session.may('readDuty')" :to="`/cameras?enterpriseId=${source}`">查看画面</RouterLink>
                    <template v-if="editable">
                      <button v-if="mayEdit(entry)" type="button" class="as-link" @click="editTarget = { kind, entry }">修改</button>
                      <button v-if="session.may('editSources')" type="button" class="as-link" @click="entryToRemove = entry">删除</button>
                    </template>
                  </td>
                </tr>
              </tbody>
            </table>
          </div>
        </template>
      </section>
      <FormDrawer v-slot="{ close }" :model-value="editTarget !== undefined" :title="`${editTarget?.entry ? '修改' : '新增'}${editTarget?.kind.name ?? ''}`"
        @update:model-value="editTarget = undefined">
        <EntryEdit v-if="editTarget" :key="editTarget.entry?.id ?? editTarget.kind.code" :source="source" :kind="editTarget.kind" :table="data"
          :entry="editTarget.entry"
          :others="entries" @saved="onSaved" @cancel="close" />
      </FormDrawer>
      <RequestForm v-model:open="isRemoveOpen" :path="`/api/entries/${entryToRemove?.id ?? ''}/remove`" title="删除登记有误的条目" verb="删除" next="不再有效的条目请填写截止日期，请勿删除。"
        :extra-body="{ version: entryToRemove?.version }" @done="emit('changed')" />
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; justify-content: space-between; align-items: center; margin-bottom: var(--gap-2); }
header .el-select { width: 150px; }
.wide { position: relative; overflow-x: auto; }
table { width: 100%; font-size: 13px; }
th { padding: 5px 8px; background: var(--page); color: var(--ink-2); font-weight: 400; text-align: left; white-space: nowrap; }
td { padding: 6px 8px; border-bottom: 1px solid var(--line); vertical-align: top; }
.beside td { color: var(--ink-2); } .over td { color: var(--ink-3); text-decoration: line-through; text-decoration-color: #c3cac6; }
.differs { background: #fdf6e3; }
.acts { white-space: nowrap; text-align: right; } .acts > * { margin-left: var(--gap-2); }
</style>
