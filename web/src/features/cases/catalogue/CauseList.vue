<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import AssignCauses from './AssignCauses.vue'

const router = useRouter()
const canEdit = useSession().may('confirmRules')
const missedSearches = useLoad(() => get('/api/cause-search/missed'), canEdit)
const isAssignOpen = ref(false)
// The inbox names the cause whose assignment a case waits for.
const route = useRoute()
const wantedCode = ref<string>()
watch(() => route.query.assign, code => {
  if (canEdit && typeof code === 'string') [wantedCode.value, isAssignOpen.value] = [code, true]
}, { immediate: true })
const list = ref<{ reload: () => Promise<void> }>()

async function createDraft() {
  const draft = await perform(() => call('POST', '/api/cause-drafts', {}))
  if (draft) await router.push(`/causes/${draft.code}`)
}
</script>

<template>
  <ListPage ref="list" name="causes" path="/api/causes" search-for="名称、俗称、编号、条款" :row-path="row => `/causes/${row.id}`"
    :lead="({ counts }) => `现行案由 ${counts.holds ?? 0} 项。输入违法行为的俗称或条款，即可查到处罚依据和罚款幅度。`"
    opens-at="holds">
    <template #actions>
      <el-button v-if="canEdit" @click="isAssignOpen = true">登记职责分工</el-button>
      <AssignCauses v-if="isAssignOpen" v-model="isAssignOpen" :wanted="wantedCode" @update:model-value="list?.reload()" />
      <el-button v-if="canEdit" type="primary" @click="createDraft">新增案由</el-button>
    </template>
    <template #above>
      <p v-if="missedSearches.data.value?.items.length" class="hint gap-below">
        以下关键词未搜索到案由：{{ plainText(missedSearches.data.value.items.slice(0, 8).map(one => one.words).join('、')) }}。请打开对应案由，将其加入“常用名称”。
      </p>
    </template>
  </ListPage>
</template>
