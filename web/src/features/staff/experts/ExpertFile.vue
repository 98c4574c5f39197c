<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import { fieldsText, rolesText, type Expert } from './expert'
import ExpertForm from './ExpertForm.vue'

const id = usePage().param('id')
const page = ref<{ reload: () => Promise<void> }>()
const readsCases = useSession().may('readCases')
const { data: ladder } = useLoad(() => get('/api/experts/ladder'))
const { data: sessions } = useLoad(() => get(`/api/experts/${id}/sessions`))
const { data: asked, reload } = useLoad(() => get('/api/expert-invitations', { expertId: id }), readsCases)
useLive('expert-invitations', () => { if (readsCases) void reload() })
const [isEditOpen, editedFile] = [ref(false), shallowRef<{ thing: Expert, version: number }>()]

const facts = (one: Expert) => [
  ['来源', one.personId ? '本系统人员' : '外聘'], ['职称或职务', one.jobTitle], ['类别', rolesText(one)], ['专业领域', fieldsText(one)],
  ['梯队', ladder.value?.grades.find(grade => grade.code === one.grade)?.people.title], ['办公电话', one.officePhone], ['专长', one.about],
] as const
</script>

<template>
  <div>
    <WorkflowPage ref="page" :path="`/api/experts/${id}`" topic="experts" :title="one => one.name" :subtitle="one => one.unit" :facts="facts"
      :state="one => words.ExpertState[one.state]" @act="(_, file) => { editedFile = file; isEditOpen = true }">
      <template v-if="asked">
        <h3 class="subheading">咨询记录 <RouterLink v-if="asked.total" :to="`/expert-invitations?expertId=${id}`">全部 {{ asked.total }} 次</RouterLink></h3>
        <p v-if="!asked.total" class="hint">尚未受到邀请。承办人在案件或任务的页面上邀请专家。</p>
        <p v-for="one in asked.items" :key="one.id" class="line">
          <span>{{ dayText(one.invitedAt) }}</span><RouterLink :to="`/expert-invitations/${one.id}`">{{ plainText(one.matter) }}</RouterLink>
          <StateTag v-bind="words.InvitationState[one.state]" />
        </p>
      </template>
      <template v-if="sessions">
        <h3 class="subheading">授课记录</h3>
        <p v-if="!sessions.length" class="hint">暂无授课记录。</p>
        <p v-for="one in sessions" :key="one.id" class="line">
          <span>{{ dayText(one.startsAt) }}</span><RouterLink :to="`/training-sessions/${one.id}`">{{ plainText(one.title) }}</RouterLink>
          <StateTag v-bind="words.TrainingSessionState[one.state]" />
        </p>
      </template>
    </WorkflowPage>
    <ExpertForm v-if="editedFile" v-model:open="isEditOpen" :grades="ladder?.grades ?? []" :file="editedFile" @done="page?.reload()" />
  </div>
</template>

<style scoped>
h3 a { margin-left: var(--gap-2); font-size: 13px; font-weight: 400; }
.line { display: grid; grid-template-columns: 6.5em minmax(0, 1fr) auto; align-items: baseline; gap: var(--gap-3); margin: var(--gap-2) 0; }
</style>
