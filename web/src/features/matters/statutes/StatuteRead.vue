<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import ArticleList from './ArticleList.vue'
import EnterChange from './EnterChange.vue'
import LawImpact from './LawImpact.vue'
import { daysText } from './versions'

/** One version of a law; `?at=` is the label of the article to show. */
const page = usePage(() => load.data.value?.id)
const load = useLoad(() => get('/api/statutes/text', { law: page.param('law'), day: page.param('from') }))
useLive(['statute-texts', 'statute-changes'], () => void load.reload())
const session = useSession()
const showsImpact = ref(false)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="card law">
        <h1>
          {{ plainText(data.title) }}{{ data.whole ? '' : '（节选）' }}
          <StateTag v-if="data.inForceUntil && data.inForceUntil < today()" word="已失效" tone="paused" />
          <StateTag v-else-if="data.inForceFrom > today()" word="未施行" tone="blue" />
        </h1>
        <p class="hint">{{ plainText([daysText(data), data.issuer, data.document].filter(Boolean).join(' · ')) }}</p>
        <p class="hint">来源：{{ plainText(data.origin) }}</p>
        <p v-for="notice in data.notices" :key="notice" class="notice stressed caution">{{ plainText(notice) }}。</p>
        <div v-if="session.may('confirmRules')" class="no-print gap-above">
          <el-button v-if="session.may('readCases')" @click="showsImpact = !showsImpact">{{ showsImpact ? '收起影响范围' : '查看影响范围' }}</el-button>
          <template v-if="!data.inForceUntil">
            <EnterChange :law="data.id" secondary />
            <el-button @click="$router.push('/statutes')">导入修改后的文本</el-button>
          </template>
        </div>
        <LawImpact v-if="showsImpact" :of="{ law: data.id }" />
        <ArticleList :articles="data.articles" :at="String(page.route.query.at ?? '')" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.law { max-width: 980px; }
</style>
