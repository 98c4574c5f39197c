<script setup lang="ts">
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText } from '@/ui/format'
import GuideFiles from '../library/GuideFiles.vue'

const id = usePage().param('id')
const session = useSession()
const inArea = (division: string) => division.startsWith((session.post?.division ?? '').replace(/(00)+$/, ''))
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/expert-invitations/${id}`" topic="expert-invitations" :title="one => `咨询${one.expertName}`"
    :subtitle="one => one.matter" :state="one => words.InvitationState[one.state]" :due="one => one.dueAt"
    :looks="{ accept: { primary: true }, opine: { primary: true } }"
    :facts="one => [['专家', `${one.expertName}（${one.expertUnit}）`], ['答复方式', one.outside ? '外聘专家，由邀请人代为录入' : '本人登录答复'],
      ['邀请人', one.inviterName], ['希望答复', dateText(one.dueAt)]]">
    <p v-if="inArea(thing.division)" class="ways in-row-wide gap-above">
      <RouterLink :to="thing.matterPath">打开{{ thing.matterPath.startsWith('/cases') ? '案件' : '任务' }}</RouterLink>
      <RouterLink :to="`/expert-invitations?expertId=${thing.expertId}`">该专家的咨询记录</RouterLink>
    </p>
    <h3 class="subheading">咨询的问题</h3>
    <p class="text written">{{ thing.question }}</p>
    <GuideFiles :files="thing.material" :at="`/api/expert-invitations/${id}`" />
    <template v-if="thing.opinion">
      <h3 class="subheading">专家意见</h3>
      <p class="text written">{{ thing.opinion }}</p>
      <GuideFiles :files="thing.enclosures" :at="`/api/expert-invitations/${id}`" />
    </template>
  </WorkflowPage>
</template>
