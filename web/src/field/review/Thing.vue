<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import Asked from './Asked.vue'
import Decide from './Decide.vue'
import PaperText from './PaperText.vue'
import { readers } from './things'

const [route, router] = [useRoute(), useRouter()]
const [kind, id, self] = [route.params.kind as keyof typeof readers, String(route.params.id), route.path]

// Not reloaded while the page is open: an action is taken on the version that was read, and the server refuses it on another.
const load = useLoad(() => readers[kind](id))
const acting = computed(() => load.data.value?.offers.find(one => one.act === route.query.act && one.form && !one.blocked))
const opened = computed(() => load.data.value?.papers.find(one => one.id === route.query.paper))
const paper = useLoad(async () => opened.value?.read(), false)
watch(opened, () => {
  paper.data.value = undefined
  void paper.reload()
})
watch(() => route.query.act, act => { if (!act && route.path === self) void load.reload() })

const offers = computed(() => load.data.value?.offers ?? [])
const onPhone = computed(() => offers.value.filter(one => one.form && !one.blocked))
const inOffice = computed(() => offers.value.filter(one => !one.form && !one.blocked))
</script>

<template>
  <Decide v-if="acting" :key="acting.act" :offer="acting" :about="load.data.value!.title" :version="load.data.value!.version" :back="self"
    @done="router.replace(self)" />
  <Screen v-else-if="opened" :title="opened.title" :back="self">
    <Asked v-slot="{ data }" :load="paper"><PaperText v-if="data" :sheet="data" /></Asked>
  </Screen>
  <Screen v-else :title="load.data.value?.head ?? '审批'" back="/review">
    <Asked v-slot="{ data }" :load="load">
      <h3>{{ plainText(data.title) }}</h3>
      <section class="card">
        <div v-for="[label, value] in data.facts.filter(fact => fact[1])" :key="label">
          <p class="hint">{{ label }}</p><p class="written">{{ plainText(value!) }}</p>
        </div>
      </section>
      <div v-if="data.papers.length + data.links.length" class="rows card">
        <RouterLink v-for="one in data.papers" :key="one.id" :to="{ query: { paper: one.id } }" class="row">
          <Icon name="paper" /><span class="grow">{{ one.title }}</span><Icon name="next" />
        </RouterLink>
        <component :is="link.to ? 'RouterLink' : 'a'" v-for="link in data.links" :key="link.word"
          v-bind="link.to ? { to: link.to } : { href: link.href }" class="row">
          <span class="grow">{{ plainText(link.word) }}</span><Icon name="next" />
        </component>
      </div>
      <RouterLink v-for="one in onPhone" :key="one.act" :to="{ query: { act: one.act } }" class="button">{{ one.word }}</RouterLink>
      <p v-for="one in offers.filter(each => each.blocked)" :key="one.act" class="hint">还不能{{ one.word }}：{{ one.blocked }}</p>
      <a :href="`/${kind}/${id}`" class="plain">{{ inOffice.length ? `到办公页面：${inOffice.map(one => one.word).join('、')}` : '在办公页面打开' }}</a>
      <h3>办理记录</h3>
      <ol class="rows card">
        <li v-for="(step, at) in data.steps" :key="at" class="row">
          <span class="grow">
            {{ plainText(step.title) }}<span v-if="step.reason" class="written">{{ plainText(step.reason) }}</span>
            <span class="hint">{{ shortText(step.at) }} {{ plainText(step.personName) }}</span>
          </span>
        </li>
      </ol>
    </Asked>
  </Screen>
</template>
