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
const [kind, id, ownPath] = [route.params.kind as keyof typeof readers, String(route.params.id), route.path]

// Not reloaded while the page is open: an action is taken on the version that was read, and the server refuses it on another.
const load = useLoad(() => readers[kind](id))
const activeOffer = computed(() => load.data.value?.offers.find(one => one.act === route.query.act && one.form && !one.blocked))
const openedPaper = computed(() => load.data.value?.papers.find(one => one.id === route.query.paper))
const paper = useLoad(async () => openedPaper.value?.read(), false)
watch(openedPaper, () => {
  paper.data.value = undefined
  void paper.reload()
})
watch(() => route.query.act, act => { if (!act && route.path === ownPath) void load.reload() })

const offers = computed(() => load.data.value?.offers ?? [])
const phoneOffers = computed(() => offers.value.filter(one => one.form && !one.blocked))
const officeOffers = computed(() => offers.value.filter(one => !one.form && !one.blocked))
</script>

<template>
  <Decide v-if="activeOffer" :key="activeOffer.act" :offer="activeOffer" :about="load.data.value!.title" :version="load.data.value!.version" :back="ownPath"
    @done="router.replace(ownPath)" />
  <Screen v-else-if="openedPaper" :title="openedPaper.title" :back="ownPath">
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
      <RouterLink v-for="one in phoneOffers" :key="one.act" :to="{ query: { act: one.act } }" class="button">{{ one.word }}</RouterLink>
      <p v-for="one in offers.filter(each => each.blocked)" :key="one.act" class="hint">暂不能{{ one.word }}：{{ one.blocked }}</p>
      <a :href="`/${kind}/${id}`" class="plain">{{ officeOffers.length ? `到办公页面：${officeOffers.map(one => one.word).join('、')}` : '在办公页面打开' }}</a>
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
